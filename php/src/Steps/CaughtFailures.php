<?php

declare(strict_types=1);

namespace Pogod\Steps;

use Throwable;

/**
 * The exceptions of steps that a handler has caught. Once it goes on to other work, they are kept, and later attempts
 * get them in place of the step's work. Otherwise the job could take both ways.
 *
 * One that leaves the handler after all, as past a `finally` with a step, is revoked: the next attempt tries again.
 *
 * @internal
 */
final class CaughtFailures
{
    /** @var array<array-key, list<Throwable>> by step, those that are not kept yet */
    private array $fresh = [];

    /** @var array<string, Throwable> the kept ones that this attempt has met, by their records */
    private array $kept = [];

    public function __construct(private readonly Journal $journal)
    {
    }

    /** Throws what this call has thrown in an earlier attempt, also if a later call has finished the step. */
    public function replay(string $step): void
    {
        $record = $this->nextRecord($step);
        if ($this->journal->hasEnded('step', $record)) {
            $e = FailedTry::decode($this->journal->step($record, static fn (): string => 'null'))->exception();
            $this->kept[$record] = $e;

            throw $e;
        }
    }

    public function note(string $step, Throwable $e): void
    {
        $this->fresh[$step][] = $e;
    }

    /** For a step that has finished after all. */
    public function forget(string $step): void
    {
        unset($this->fresh[$step]);
    }

    /** A sleep does no work, so the step may still be tried again after it. */
    public function keepBefore(string $kind, string $name): void
    {
        $others = array_diff_key($this->fresh, [$name => true]);
        if ($others === [] || $kind === 'sleep' || ($kind === 'step' && $this->journal->hasEnded($kind, $name))) {
            return;
        }

        foreach ($others as $step => $thrown) {
            foreach ($thrown as $e) {
                $record = $this->nextRecord((string) $step);
                $this->journal->step($record, static fn (): string => FailedTry::encode($e, isTriedAgain: false));
                $this->kept[$record] = $e;
                array_shift($this->fresh[$step]);
            }
            $this->forget((string) $step);
        }
    }

    public function areKept(): bool
    {
        return $this->kept !== [];
    }

    public function has(Throwable $e): bool
    {
        return in_array($e, array_merge($this->kept, ...array_values($this->fresh)), true);
    }

    /** For the exception that ends the attempt, and those that it wraps. */
    public function revoke(Throwable $thrown): void
    {
        for ($e = $thrown; $e !== null; $e = $e->getPrevious()) {
            foreach (array_keys($this->kept, $e, true) as $record) {
                try {
                    $this->journal->step(Record::ofRethrow($record), static fn (): string => 'null');
                } catch (StepException | Suspended) {
                    // The next attempt gets the exception again, and revokes it then.
                }
            }
        }
    }

    /** A handler may call a step again that has thrown, so each call has a record. */
    private function nextRecord(string $step): string
    {
        $call = 0;
        do {
            $record = Record::ofTry("$step (caught)", ++$call, $this->journal->jobId());
        } while (isset($this->kept[$record]) || $this->journal->hasEnded('step', Record::ofRethrow($record)));

        return $record;
    }
}
