<?php

declare(strict_types=1);

namespace Pogod\Steps;

use Closure;
use Pogod\Node\Answer;
use Pogod\Node\Code;
use Pogod\Node\Collector;
use Pogod\Node\Lease;
use Pogod\Pushes\Dropped;
use Pogod\Pushes\Push;
use Throwable;

/**
 * The steps of one delivery, as pogod keeps them.
 *
 * @internal
 */
final class NodeJournal implements Journal
{
    private readonly Kept $kept;

    /** Whether the output names a step that has thrown, and the job has begun no step since. */
    private bool $hasNamedStep = false;

    /** @param Closure|null $beforeKeeping gets Collector::keyed(), each time before the node is asked to keep a step */
    public function __construct(private readonly Lease $lease, private readonly ?Closure $beforeKeeping = null)
    {
        $this->kept = new Kept($lease->steps(...));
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

        $result = '';
        try {
            $collector = Collector::of(static function () use ($work, &$result): void {
                $result = $work();
            });
        } catch (Throwable $e) {
            $this->tellOfThrow($what, $e);

            throw $e;
        }

        $answer = StepRequest::patiently(function () use ($name, $result, $collector): Answer {
            $this->beforeKeeping?->__invoke($collector->keyed());

            return $this->lease->keepStep($name, $result, $collector->pushes());
        });
        $this->kept->add($name, StepRequest::expect($what, $answer)['result']);
        $this->tellOfDuplicates($name, $collector->keyed());

        return $this->kept->result('step', $name);
    }

    public function sleep(string $name, float $seconds): void
    {
        $this->suspend('sleep', $name, fn (): Answer => $this->lease->sleep($name, $seconds));
    }

    public function waitFor(string $name, ?float $timeout): ?string
    {
        return $this->suspend('signal', $name, fn (): Answer => $this->lease->waitFor($name, $timeout));
    }

    public function hasEnded(string $kind, string $name): bool
    {
        return $this->kept->has($kind, $name);
    }

    public function results(): array
    {
        return $this->kept->results();
    }

    /** pogod finds the failed step of an attempt by these words, which must be in one line. */
    private function tellOfThrow(string $what, Throwable $e): void
    {
        if ($e instanceof Suspended) { // it only ends the handler, as after a release
            return;
        }

        $line = "$what has thrown " . get_debug_type($e) . ', and is not finished';
        $this->lease->log(strtr($line, "\0\n", '  '));
        $this->hasNamedStep = true;
    }

    /** After these words, pogod no longer takes the step that has thrown for the attempt's failed step. */
    private function tellOfCatch(): void
    {
        if ($this->hasNamedStep) {
            $this->lease->log("a step's exception was caught, and the job goes on");
            $this->hasNamedStep = false;
        }
    }

    /** @param array<int, array<string, mixed>> $keyed see Collector */
    private function tellOfDuplicates(string $name, array $keyed): void
    {
        try {
            $places = $keyed === [] ? [] : (new Kept($this->lease->steps(...)))->duplicatesOf($name);
        } catch (StepException | Suspended $e) { // the step is kept all the same
            error_log("it is not known whether all jobs of a step had their keys: {$e->getMessage()}");

            return;
        }

        foreach (array_intersect_key($keyed, array_flip($places)) as $push) {
            Dropped::asDuplicate(new Push($push['queue'], $push['payload'], $push['options']));
        }
    }

    /** @param Closure(): Answer $call */
    private function suspend(string $kind, string $name, Closure $call): ?string
    {
        if ($this->kept->has($kind, $name)) {
            return $this->kept->result($kind, $name);
        }

        $what = "$kind \"$name\"";
        $answer = StepRequest::patiently($call);
        if ($answer->isWorthRepeating()) { // the node goes on trying, and takes no other outcome of this attempt
            throw new Suspended("$what: $answer->message", isLost: true);
        }

        $said = StepRequest::expect($what, $answer);

        return $said['suspended'] ? throw new Suspended("$what: the job goes on later") : $said['result'];
    }
}
