<?php

declare(strict_types=1);

namespace Pogod\Symfony\Steps;

use Pogod\Children\FanOut;
use Pogod\Steps\Journal;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Exception\RecoverableMessageHandlingException;
use Symfony\Component\Messenger\Exception\UnrecoverableMessageHandlingException;
use Symfony\Component\Messenger\Stamp\ReceivedStamp;
use Symfony\Component\Messenger\Stamp\SentToFailureTransportStamp;
use Symfony\Component\Scheduler\Messenger\ScheduledStamp;

/**
 * For a message that a worker has received, but that is no job of pogod. Its retry would do each step again.
 *
 * @internal
 */
final class RefusingJournal implements Journal
{
    public function __construct(private readonly Envelope $envelope)
    {
    }

    public function step(string $name, callable $work): never
    {
        $this->refuse("step \"$name\"");
    }

    public function sleep(string $name, float $seconds): never
    {
        $this->refuse("sleep \"$name\"");
    }

    public function waitFor(string $name, ?float $timeout): never
    {
        $this->refuse("signal \"$name\"");
    }

    public function all(FanOut $fan): never
    {
        $this->refuse($fan->what);
    }

    public function jobId(): string
    {
        return self::NO_JOB;
    }

    public function hasEnded(string $kind, string $name): bool
    {
        return false;
    }

    public function results(): array
    {
        return [];
    }

    private function refuse(string $what): never
    {
        $rule = "$what: only a job of pogod can keep steps, but " . get_debug_type($this->envelope->getMessage());

        // After any other exception, Messenger would drop the message from the failure transport.
        if ($this->envelope->last(SentToFailureTransportStamp::class)) {
            throw new RecoverableMessageHandlingException(
                "$rule came from a failure transport, and has no failed job to go on with. Dispatch it again.",
            );
        }

        $transport = $this->envelope->last(ReceivedStamp::class)?->getTransportName();
        throw new UnrecoverableMessageHandlingException($this->envelope->last(ScheduledStamp::class)
            ? "$rule came from the Scheduler. Send it on, with \"transports:\" in its attribute or a RedispatchMessage."
            : "$rule came from \"$transport\". Route it to a pogod:// transport. In a test, call Steps::fakeOnBus().");
    }
}
