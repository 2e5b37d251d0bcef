<?php

declare(strict_types=1);

namespace Pogod\Steps;

use Pogod\Attempts\Attempt;
use Pogod\Attempts\Outcome;
use Pogod\Node\Answer;
use Pogod\Node\Code;
use Pogod\Pushes\Dropped;
use Pogod\Pushes\Push;
use Pogod\Scopes\StepScope;
use Throwable;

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
            return $this->kept->result('step', $name);
        }
        if (!$this->kept->hasRoom()) {
            throw new StepException("$what: a job keeps at most 1,000 steps, sleeps and signals", Code::TOO_LARGE);
        }

        $step = new StepScope($name);
        try {
            $answer = $this->keep($step, $this->work($step, $work));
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

    public function hasEnded(string $kind, string $name): bool
    {
        return $this->kept->has($kind, $name);
    }

    public function results(): array
    {
        return $this->kept->results();
    }

    /** Asks the node anew. A question about it throws Suspended if the attempt has lost its job. */
    protected function keptNow(): Kept
    {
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
        if ($this->kept->has($kind, $name)) {
            return $this->kept->result($kind, $name);
        }

        $what = "$kind \"$name\"";
        $answer = $this->attempt->end($outcome);
        if ($answer->isWorthRepeating()) {
            throw new Suspended("$what: $answer->message", isLost: true);
        }

        $said = Kept::expect($what, $answer);

        return $said['suspended'] ? throw new Suspended("$what: the job goes on later") : $said['result'];
    }

    private function keep(StepScope $step, string $result): Answer
    {
        return Answer::patiently(function () use ($step, $result): Answer {
            $wasInDoubt = $step->isInDoubt;
            $step->isInDoubt = true;
            $answer = $this->attempt->lease->keepStep($step->name, $result, $step->pushes());
            $step->isInDoubt = $wasInDoubt || $answer->isAccepted() || $answer->isWorthRepeating();

            return $answer;
        });
    }

    private function tellOfThrow(string $name, Throwable $e): void
    {
        if (!$e instanceof Suspended) { // that only ends the handler, as after a release
            $this->nameFailedStep($name, "step \"$name\" has thrown " . get_debug_type($e) . ', and is not finished');
        }
    }

    private function tellOfCatch(): void
    {
        if ($this->hasNamedStep) {
            $this->nameFailedStep('', "a step's exception was caught, and the job goes on");
        }
    }

    /** @param string $line what says the same to a cluster below feature level 5, which reads it from the output */
    private function nameFailedStep(string $name, string $line): void
    {
        $this->hasNamedStep = $name !== '';
        $lease = $this->attempt->lease;
        $line = strtr($line, "\0\n", '  ');

        $isTooNew = static fn (array $members): bool => $lease->report($members, isUrgent: false)->isTooNew();
        if ($isTooNew(['failed_step' => $name]) && $isTooNew(['output' => "$line\n"])) {
            error_log($line);
        }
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
