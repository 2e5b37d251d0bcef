<?php

declare(strict_types=1);

namespace Pogod\Symfony\Scheduler;

use DateTimeImmutable;
use Pogod\Scheduled\Reporter;
use Psr\Clock\ClockInterface;
use Symfony\Component\EventDispatcher\EventSubscriberInterface;
use Symfony\Component\Messenger\Event\WorkerMessageFailedEvent;
use Symfony\Component\Messenger\Event\WorkerMessageHandledEvent;
use Symfony\Component\Messenger\Event\WorkerMessageReceivedEvent;
use Symfony\Component\Messenger\Event\WorkerRunningEvent;
use Symfony\Component\Messenger\Event\WorkerStoppedEvent;
use Symfony\Component\Scheduler\Generator\MessageContext;
use Symfony\Component\Scheduler\Messenger\ScheduledStamp;
use Symfony\Component\Scheduler\RecurringMessage;
use Symfony\Component\Scheduler\Schedule;
use Symfony\Component\Scheduler\Trigger\CronExpressionTrigger;

/**
 * Follows one schedule that Symfony's own generator runs, by the events of the worker.
 *
 * @internal
 */
final class RemoteSchedule implements EventSubscriberInterface
{
    private readonly Reports $reports;

    /** Of the last message. All that a provider gives for one time have the same, and are one run. */
    private ?MessageContext $context = null;

    /** @var array<DateTimeImmutable|null> by the id of each recurring message that this process has had */
    private array $next = [];

    public function __construct(
        private readonly string $name,
        Schedule $schedule,
        private readonly Reporter $reporter,
        private readonly ClockInterface $clock,
    ) {
        $places = fn (): array => [$name => array_map($this->placeOf(...), $schedule->getRecurringMessages())];
        $this->reports = new Reports($reporter, $places);
    }

    /** @return array<class-string, array{string, int}> */
    public static function getSubscribedEvents(): array
    {
        return [
            WorkerMessageReceivedEvent::class => ['onReceived', -4096], // after those that may cancel it
            WorkerMessageHandledEvent::class => ['onHandled', 4096],
            WorkerMessageFailedEvent::class => ['onFailed', 4096],
            WorkerRunningEvent::class => ['onRunning', 4096],
            WorkerStoppedEvent::class => ['onStopped', 4096],
        ];
    }

    public function onReceived(WorkerMessageReceivedEvent $event): void
    {
        $isOwn = $event->getReceiverName() === "scheduler_$this->name";
        $context = $isOwn ? $event->getEnvelope()->last(ScheduledStamp::class)?->messageContext : null;
        if ($context !== $this->context) {
            $this->reports->end();
            $this->context = $context;
        }
        $this->reports->sendIfDue();
        if ($context === null) {
            return;
        }

        $this->next[$context->id] = $context->nextTriggerAt;
        if ($event->shouldHandle()) {
            $this->reporter->enterSlot($context->triggeredAt);
            $this->reports->begin($this->name, $context->id, $context->nextTriggerAt);
        } else {
            $this->reports->skip($this->name, $context->id, $context->nextTriggerAt, 'a listener has cancelled it');
        }
    }

    public function onHandled(WorkerMessageHandledEvent $event): void
    {
        $this->reports->onHandled($event);
    }

    public function onFailed(WorkerMessageFailedEvent $event): void
    {
        $this->reports->onFailed($event);
    }

    public function onRunning(WorkerRunningEvent $event): void
    {
        if ($event->isWorkerIdle()) {
            $this->reports->end();
            $this->reports->sendIfDue();
        }
    }

    public function onStopped(): void
    {
        $this->reports->close();
    }

    /** Only a cron expression is asked for its next time. Other triggers are random, or remember the question. */
    private function placeOf(RecurringMessage $message): Place
    {
        return $message->getTrigger() instanceof CronExpressionTrigger
            ? Place::after($message, $this->clock->now())
            : Place::dueAt($message, $this->next[$message->getId()] ?? null);
    }
}
