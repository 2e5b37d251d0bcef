<?php

declare(strict_types=1);

namespace Pogod\Steps;

use Closure;
use Pogod\Answers\Answer;
use Pogod\Answers\Code;
use Pogod\Answers\Wording;
use Pogod\Attempts\Attempt;
use Pogod\Attempts\Outcome;
use Pogod\Attempts\Value;
use Pogod\Children\FanOut;
use Pogod\Pushes\Dropped;
use Pogod\Pushes\Push;
use Pogod\Scopes\StepScope;
use Throwable;
use ValueError;

/**
 * The steps of one attempt, as pogod keeps them.
 *
 * @internal
 */
class NodeJournal implements Journal
{
    protected readonly Kept $kept;

    /** Whether pogod knows of a step that has thrown, and the job has begun no step since. */
    private bool $hasNamedStep = false;

    public function __construct(protected readonly Attempt $attempt)
    {
        $this->kept = $this->keptNow();
    }

    public function step(string $name, callable $work): string
    {
        $this->tellOfCatch();

        // Whatever would refuse the step is found out before its work is done.
        $what = "step \"$name\"";
        if ($this->kept->has('step', $name)) {
            // A running job has a lease, and a kept step a result.
            // @mago-expect analysis:invalid-return-statement(2),nullable-return-statement(2)
            // @mago-expect analysis:possible-method-access-on-null
            return $this->kept->result('step', $name);
        }
        if (!$this->kept->hasRoom()) {
            throw new StepException("$what: a job keeps at most 1,000 steps, sleeps and signals", Code::TOO_LARGE);
        }

        $step = new StepScope($name);
        $lease = $this->attempt->lease;
        try {
            $result = $this->work($step, $work);
            $answer = self::keep($step, fn (): Answer => $lease->keepStep($name, $result, $step->pushes()));
            $this->kept->add($name, Kept::expect($what, $answer)['result']);
        } catch (Throwable $e) {
            $step->drop();

            throw $e;
        }
        $this->tellOfDuplicates($name, $step->keyed());
        $step->keep();

        return $this->kept->result('step', $name);
    }

    public function sleep(string $name, float $seconds): void
    {
        $this->suspend('sleep', $name, Outcome::sleep($name, $seconds));
    }

    public function waitFor(string $name, ?float $timeout): ?string
    {
        return $this->suspend('signal', $name, Outcome::waitFor($name, $timeout));
    }

    public function all(FanOut $fan): array
    {
        $this->tellOfCatch();

        // @mago-expect analysis:possible-method-access-on-null a running job has a lease
        $ask = fn (): Answer => $this->attempt->lease->children($fan->name);
        $said = Kept::expect($fan->what, Answer::patiently($ask));
        $said = match ($said['stage']) {
            'new' => $this->pushChildren($fan, $fan->children(...)),
            'retried' => $this->takeChildrenOver($fan, $said['gone'], $said['total']),
            default => $said,
        };
        if ($said['stage'] === 'open') {
            $this->leave($fan->what, Outcome::join($fan->name, $fan->timeout));
        }

        return $fan->results($this->withoutFormer($fan, $fan->read($said['outcomes'])), $said['timed_out']);
    }

    public function jobId(): string
    {
        // @mago-expect analysis:possible-method-access-on-null a running job has a lease
        return $this->attempt->lease->jobId();
    }

    public function hasEnded(string $kind, string $name): bool
    {
        return $this->kept->has($kind, $name);
    }

    public function results(): array
    {
        return $this->kept->results();
    }

    /** Names the step whose failure ends the attempt. */
    public function endsBy(string $step): void
    {
        if (!$this->attempt->hasEnded()) {
            $this->attempt->lease?->report(['failed_step' => $step], isUrgent: false);
        }
    }

    /** Asks the node anew. A question about it throws Suspended if the attempt has lost its job. */
    protected function keptNow(): Kept
    {
        // @mago-expect analysis:possible-method-access-on-null a running job has a lease
        return new Kept($this->attempt->lease->steps(...));
    }

    /** @param callable(): string $work */
    protected function work(StepScope $step, callable $work): string
    {
        try {
            return $this->attempt->report()->duringStep($step->name, static fn (): string => $step->run($work));
        } catch (Throwable $e) {
            $this->tellOfThrow($step->name, $e);

            throw $e;
        }
    }

    /** Returns only if the sleep or the wait is over. */
    protected function suspend(string $kind, string $name, Outcome $outcome): ?string
    {
        return $this->kept->has($kind, $name)
            ? $this->kept->result($kind, $name)
            : $this->leave("$kind \"$name\"", $outcome);
    }

    /** Ends the attempt. It returns only for a signal that has come meanwhile, with its value. */
    protected function leave(string $what, Outcome $outcome): ?string
    {
        $answer = $this->attempt->end($outcome);
        if ($answer->isWorthRepeating()) {
            throw new Suspended("$what: $answer->message", isLost: true);
        }

        $said = Kept::expect($what, $answer);

        return $said['suspended'] ? throw new Suspended("$what: the job goes on later") : $said['result'];
    }

    /**
     * For a job that a retry has made. A child that is gone, and that the handler no longer lists, is left out from
     * now on. If the attempt ends before that is kept, the child still counts as failed until the next retry.
     *
     * @param list<string> $gone the keys of those that have no job left
     *
     * @return array<string, mixed> the node's answer
     */
    private function takeChildrenOver(FanOut $fan, array $gone, int $total): array
    {
        $again = [];
        $make = static function () use ($fan, $gone, $total, &$again): array {
            return $again = $fan->childrenAgain($gone, $total);
        };
        $said = $this->pushChildren($fan, $gone === [] ? null : $make);

        $former = array_values(array_diff($gone, array_keys($again)));
        if ($former !== []) {
            $keys = Value::encode(array_slice($former, 0, 10));
            error_log("pogod: the job goes on without children that are gone and no longer listed, such as $keys");
            $this->step(Record::ofFormerChildren($fan->name, $this->jobId()), fn (): string => Value::encode($former));
        }

        return $said;
    }

    /**
     * @param array<array-key, ChildOutcome> $outcomes
     *
     * @return array<array-key, ChildOutcome>
     */
    private function withoutFormer(FanOut $fan, array $outcomes): array
    {
        $record = Record::ofFormerChildren($fan->name, $this->jobId());
        $failures = array_filter($outcomes, static fn (ChildOutcome $child): bool => !$child->isCompleted());
        $former = $failures !== [] && $this->kept->has('step', $record) ? $this->kept->result('step', $record) : null;

        return array_diff_key($outcomes, array_flip(Value::decode($former ?? '[]')));
    }

    /**
     * The children are made within the step, so that a refusal takes back whatever is dispatched meanwhile.
     *
     * @param (Closure(): array<array-key, mixed>)|null $make null if the node has them all
     *
     * @return array<string, mixed> the node's answer
     */
    private function pushChildren(FanOut $fan, ?Closure $make): array
    {
        $step = new StepScope($fan->name, 'children');
        $children = [];
        try {
            if ($make !== null) {
                $this->work($step, static function () use ($fan, $make, $step, &$children): string {
                    $children = $make();
                    $fan->push($children, $step);

                    return 'null';
                });
            }
            $pushes = $step->pushes();
            if (count($pushes) !== count($children)) {
                throw new StepException("$fan->what: making or dispatching them has pushed other jobs too");
            }

            $pushes = array_combine(array_keys($children), $pushes);
            // @mago-expect analysis:possible-method-access-on-null a running job has a lease
            $answer = self::keep($step, fn (): Answer => $this->attempt->lease->pushChildren($fan->name, $pushes));
            $said = Kept::expect($fan->what, $answer);
        } catch (Throwable $e) {
            $step->drop();

            throw $e;
        }
        $step->keep();
        $this->kept->takeRoomFor('children', $fan->name);

        return $said;
    }

    /** @param Closure(): Answer $call asks the node to keep the step */
    private static function keep(StepScope $step, Closure $call): Answer
    {
        return Answer::patiently(static function () use ($step, $call): Answer {
            $wasInDoubt = $step->isInDoubt;
            $step->isInDoubt = true;
            try {
                $answer = $call();
            } catch (ValueError $e) {
                throw Wording::errorWithVersions($e);
            }
            $step->isInDoubt = $wasInDoubt || $answer->isAccepted() || $answer->isWorthRepeating();

            return $answer;
        });
    }

    private function tellOfThrow(string $name, Throwable $e): void
    {
        if (!$e instanceof Suspended) { // that only ends the handler, as after a release
            $this->nameFailedStep($name);
        }
    }

    private function tellOfCatch(): void
    {
        if ($this->hasNamedStep) {
            $this->nameFailedStep('');
        }
    }

    private function nameFailedStep(string $name): void
    {
        $this->hasNamedStep = $name !== '';
        // @mago-expect analysis:possible-method-access-on-null a running job has a lease
        $this->attempt->lease->report(['failed_step' => $name], isUrgent: false);
    }

    /** @param array<int, array<string, mixed>> $keyed see StepScope */
    private function tellOfDuplicates(string $name, array $keyed): void
    {
        try {
            $places = $keyed === [] ? [] : $this->keptNow()->duplicatesOf($name);
        } catch (StepException | Suspended $e) { // the step is kept all the same
            error_log("it is not known whether all jobs of a step had their keys: {$e->getMessage()}");

            return;
        }

        foreach (array_intersect_key($keyed, array_flip($places)) as $push) {
            Dropped::asDuplicate(new Push($push['queue'], $push['payload'], $push['options']));
        }
    }
}
