<?php

declare(strict_types=1);

namespace Pogod\Symfony\Steps;

use LogicException;
use Pogod\Steps;
use Pogod\Steps\ClosedJournal;
use Pogod\Steps\Fake;
use Pogod\Steps\InlineJournal;
use Pogod\Steps\Kept;
use Pogod\Symfony\Children\MessageDispatcher;
use Pogod\Symfony\Children\Routing;
use Pogod\Symfony\Transactions\Unsaved;
use Pogod\Transactions\Connections;
use Pogod\Transactions\Watch;
use Psr\Log\LoggerInterface;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Stamp\ReceivedStamp;

/**
 * The steps of the messages whose handlers run. Nothing stays of a message after its handlers, so this needs no reset.
 *
 * @internal
 */
final class Running
{
    private const OUTSIDE = 'no message is being handled. Call it in a handler, and route its message to pogod.';

    /** The job that a test has last run. */
    public ?FakeJob $faked = null;

    /** What the message has finished whose failure the listeners handle now. */
    public ?Kept $failed = null;

    /** @var list<HandlerSteps|Steps> the last is that of the innermost dispatch */
    private array $stack = [];

    /**
     * @param bool   $isOnBuses   false if the buses lack the middleware that tells of their messages
     * @param string $environment the kernel's; only a unit test has no kernel
     */
    public function __construct(
        private readonly bool $isOnBuses = true,
        private readonly ?Connections $connections = null,
        public readonly ?Unsaved $unsaved = null,
        private readonly ?Routing $routing = null,
        public readonly ?LoggerInterface $logger = null,
        private readonly string $environment = 'test',
    ) {
    }

    public function steps(): HandlerSteps|Steps
    {
        if (!$this->stack && !$this->isOnBuses) {
            throw new LogicException('Steps are kept only if their service is injected, not taken from the container.');
        }

        return end($this->stack) ?: new Steps($this->failed ? new ClosedJournal($this->failed) : new InlineJournal(
            whyNoWaits: $this->environment === 'test' ? null : self::OUTSIDE,
        ));
    }

    /** Is steps() for a call of all(). */
    public function stepsOfParent(): HandlerSteps|Steps
    {
        $steps = $this->steps();
        $isQueued = $steps instanceof HandlerSteps && !$steps->isFaked();
        $steps->dispatchWith(new MessageDispatcher($this->routing, $isQueued));

        return $steps;
    }

    /** For a message that is handled synchronously: it has no route, or one to sync://, which stamps it as received. */
    public function inlineJournal(Envelope $envelope): InlineJournal
    {
        $job = current(array_filter($this->stack, static fn (object $one): bool => $one instanceof HandlerSteps));
        $isFaked = $job && $job->isFaked();
        $isSyncInDev = !$job && $this->environment === 'dev' && $envelope->last(ReceivedStamp::class);
        $why = get_debug_type($envelope->getMessage()) . ' is handled synchronously. Route it to a pogod:// transport.';

        // A retry of the job skips a step of its own, with all that is in it.
        $wouldRepeat = $job && !$isFaked && !$this->isInStep();

        return new InlineJournal(
            whyNoWaits: $isFaked || $isSyncInDev || $this->environment === 'test' ? null : $why,
            whyNoSteps: $wouldRepeat ? "$why Or dispatch it within a step." : null,
        );
    }

    /** Calls $handle with these steps, and returns its result. */
    public function within(HandlerSteps|Steps $steps, callable $handle): mixed
    {
        if ($steps instanceof HandlerSteps) {
            $steps->unsaved = $this->unsaved;
        }

        $this->stack[] = $steps;
        try {
            return $handle();
        } finally {
            array_pop($this->stack);
        }
    }

    /** Whether the work of a step runs whose result will be kept. */
    public function isInStep(): bool
    {
        foreach ($this->stack as $steps) {
            if ($steps instanceof HandlerSteps && $steps->isInStep) {
                return true;
            }
        }

        return false;
    }

    public function fakeJob(Fake $fake): FakeJob
    {
        // @mago-expect analysis:invalid-return-statement,nullable-return-statement the test with ?-> has ruled out null
        return $this->faked?->fake === $fake ? $this->faked : new FakeJob($fake, $this);
    }

    public function watchTransactions(): ?Watch
    {
        return $this->connections ? new Watch($this->connections) : null;
    }
}
