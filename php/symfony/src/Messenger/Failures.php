<?php

declare(strict_types=1);

namespace Pogod\Symfony\Messenger;

use Pogod\Attempts\Trace;
use Pogod\Attempts\TrueState;
use Pogod\Symfony\Stamp\HandleStamp;
use Pogod\Symfony\Steps\FailedJobs;
use Pogod\Symfony\Steps\FailureCountStamp;
use Pogod\Symfony\Steps\HandlerSteps;
use Psr\Container\ContainerInterface;
use Symfony\Component\EventDispatcher\EventSubscriberInterface;
use Symfony\Component\Messenger\Event\WorkerMessageFailedEvent;
use Symfony\Component\Messenger\Event\WorkerMessageHandledEvent;
use Symfony\Component\Messenger\Event\WorkerMessageReceivedEvent;
use Symfony\Component\Messenger\Exception\HandlerFailedException;
use Symfony\Component\Messenger\Stamp\HandledStamp;
use Symfony\Component\Messenger\Stamp\RedeliveryStamp;
use Symfony\Contracts\EventDispatcher\EventDispatcherInterface;
use Throwable;

/**
 * Tells pogod why a handler has failed, and Messenger of the failures that only pogod has seen.
 *
 * @internal
 */
final class Failures implements EventSubscriberInterface
{
    public function __construct(
        private readonly TransportFactory $factory,
        private readonly RetryGuard $retries,
        private readonly FailedJobs $failedJobs,
        private readonly ?ContainerInterface $receivers,
        private readonly ?ContainerInterface $failureSenders = null,
    ) {
    }

    public static function getSubscribedEvents(): array
    {
        return [
            WorkerMessageFailedEvent::class => [['noteReason', 4096], ['noteHandOver', -99]],
            WorkerMessageHandledEvent::class => 'noteSkip',
            WorkerMessageReceivedEvent::class => [['dropSecondRetry', -4095], ['giveUp', -4096]],
        ];
    }

    /** The dashboard groups failures by their first line, so that is the handler's exception, and not its wrapper. */
    public static function reasonOf(Throwable $e): string
    {
        $inner = $e->getPrevious();
        if ($inner !== null && ($e instanceof HandlerFailedException || HandlerSteps::onlyForbidsRetry($e))) {
            return self::reasonOf($inner);
        }

        return Trace::of($e);
    }

    public function noteReason(WorkerMessageFailedEvent $event): void
    {
        if ($stamp = $event->getEnvelope()->last(JobStamp::class)) {
            $retries = RedeliveryStamp::getRetryCountFromEnvelope($event->getEnvelope());
            $event->addStamps($stamp->with(reason: self::reasonOf($event->getThrowable()), retries: $retries));
        }
    }

    /** Middleware may have returned without calling a handler. The message is acked next, but is not done. */
    public function noteSkip(WorkerMessageHandledEvent $event): void
    {
        $envelope = $event->getEnvelope();
        $stamp = $envelope->last(HandleStamp::class) ? $envelope->last(JobStamp::class) : null;
        if ($stamp === null || !$stamp->isRunning() || !FailedJobs::isOriginal($envelope, $stamp)) {
            return;
        }

        $report = $stamp->attempt->report();
        if (!$stamp->results->hasReachedHandler && !$envelope->last(HandledStamp::class) && !$report->hasResult()) {
            $report->setTrueState(new TrueState('stopped'));
        }
    }

    /** Runs just before Messenger sends to the failure transport. If that throws, the job is not settled. */
    public function noteHandOver(WorkerMessageFailedEvent $event): void
    {
        [$stamp, $from] = [$event->getEnvelope()->last(JobStamp::class), $event->getReceiverName()];
        if (!$stamp || $event->willRetry() || !$this->failureSenders?->has($from)) {
            return;
        }

        if ($failedJob = $this->failedJobs->stampFor($event->getEnvelope(), $stamp)) {
            $before = $event->getEnvelope()->last(FailureCountStamp::class)?->count ?? 0;
            $event->addStamps($failedJob, new FailureCountStamp($before + 1));
        } else {
            $event->addStamps($stamp->with(isHandedOver: !$this->isOnPogod($this->failureSenders->get($from))));
        }
    }

    /** For messenger:failed:retry, which has only listed the message. It runs after the command's question. */
    public function dropSecondRetry(WorkerMessageReceivedEvent $event): void
    {
        [$stamp, $transport] = [$event->getEnvelope()->last(JobStamp::class), $event->getReceiverName()];
        if ($stamp === null || !$event->shouldHandle() || !$this->receivers?->has($transport)) {
            return;
        }

        if ($stamp->attempt->lease === null && !$this->retries->beginListed($stamp)) {
            $event->shouldHandle(false);
        } elseif (!$this->retries->claim($stamp)) {
            $event->shouldHandle(false);
            $this->receivers->get($transport)->reject($event->getEnvelope());
        }
    }

    /** Does what Messenger's worker does after an exception, but without the handler, which would not return. */
    public function giveUp(WorkerMessageReceivedEvent $event, string $name, EventDispatcherInterface $events): void
    {
        [$envelope, $transport] = [$event->getEnvelope(), $event->getReceiverName()];
        $why = $envelope->last(JobStamp::class)?->givenUp;
        if ($why === null || !$event->shouldHandle() || !$this->receivers?->has($transport)) {
            return;
        }

        $event->shouldHandle(false);
        $failed = $events->dispatch(new WorkerMessageFailedEvent($envelope, $transport, new UnfinishedException($why)));
        $this->receivers->get($transport)->reject($failed->getEnvelope());
    }

    /** The class of a transport does not say, for a bundle may have wrapped it. */
    private function isOnPogod(object $transport): bool
    {
        foreach ($this->factory->names() as $name) {
            if ($this->receivers?->has($name) && $this->receivers->get($name) === $transport) {
                return true;
            }
        }

        return false;
    }
}
