<?php

declare(strict_types=1);

namespace Pogod\Steps;

use Pogod\Children\FanOut;

/**
 * For code that handles a job's failure. It gives what the job has finished, and does nothing more.
 *
 * @internal
 */
final class ClosedJournal implements Journal
{
    public function __construct(private readonly Kept $kept)
    {
    }

    public function step(string $name, callable $work): string
    {
        // @mago-expect analysis:invalid-return-statement,nullable-return-statement only a signal can lack a result
        return $this->result('step', $name);
    }

    public function sleep(string $name, float $seconds): void
    {
        $this->result('sleep', $name);
    }

    public function waitFor(string $name, ?float $timeout): ?string
    {
        return $this->result('signal', $name);
    }

    public function all(FanOut $fan): never
    {
        throw new NotFinished("$fan->what: their job has failed. If they are the cause, its exception has them.");
    }

    public function jobId(): string
    {
        return self::NO_JOB;
    }

    public function hasEnded(string $kind, string $name): bool
    {
        return $this->kept->has($kind, $name);
    }

    public function results(): array
    {
        return $this->kept->results();
    }

    private function result(string $kind, string $name): ?string
    {
        return $this->kept->has($kind, $name)
            ? $this->kept->result($kind, $name)
            : throw new NotFinished("$kind \"$name\" was not finished when its job failed, and does not run now");
    }
}
