<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use DateInterval;
use DateTimeInterface;
use Illuminate\Queue\MaxAttemptsExceededException;
use Pogod\Answers\Wording;
use Pogod\Laravel\Payload\Reason;

/**
 * A job that the node has failed, on its way through a worker: it does not run, but its failed() is called.
 *
 * Listeners see the job's own payload, so they restore its Context and its tenant. What is settled is the notice.
 *
 * @internal
 */
final class NoticedJob extends PogodJob
{
    private readonly bool $isRecalled;
    private readonly MaxAttemptsExceededException $cause;

    /** @param array{id: string, queue: string, payload: string, attempts: int, reason: string} $notice */
    public function __construct(private readonly PogodJob $carrier, array $notice)
    {
        // queue:work fails a job in the attempt that times out, and after a crash in the next one.
        $attempts = $notice['attempts'] + (Wording::isTimeOut($notice['reason']) ? 0 : 1);
        $delivery = ['id' => null, 'job' => $notice['id'], 'attempts' => $attempts] + $notice; // no lease is left
        parent::__construct($carrier->getContainer(), $carrier->getConnectionName(), $delivery);

        $this->cause = Reason::toException($notice['reason'], $this);
        $this->isRecalled = Wording::isParentsTimeOut($notice['reason']);
    }

    /** Throws as queue:work does for a job without tries, so that no JobProcessed follows. */
    public function fire(): void
    {
        if ($this->carrier->isReleased()) { // a listener has postponed it
            return;
        }
        $this->fail();

        throw $this->cause;
    }

    /** A failed() that throws is not called again: the job's batch would count it twice. */
    public function fail(mixed $e = null): void
    {
        try {
            parent::fail($this->cause);
        } finally {
            $this->carrier->delete();
        }
    }

    public function delete(): void
    {
        parent::delete();

        if (!$this->hasFailed()) {
            $this->carrier->delete();
        }
    }

    /** The worker releases a job if a listener throws before it. This one has no attempt to come. */
    public function release(mixed $delay = 0): void
    {
        $this->hasFailed() ? parent::release($delay) : $this->fail();
    }

    public function touch(int $seconds): bool
    {
        return $this->carrier->touch($seconds);
    }

    public function postpone(DateTimeInterface|DateInterval|int|float $seconds = 0, string $hold = ''): bool
    {
        return $this->carrier->postpone($seconds, $hold);
    }

    public function previousAttempt(int $back = 1): ?array
    {
        return null;
    }

    public function isNoticed(): bool
    {
        return true;
    }

    public function isRecalled(): bool
    {
        return $this->isRecalled;
    }
}
