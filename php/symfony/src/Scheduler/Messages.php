<?php

declare(strict_types=1);

namespace Pogod\Symfony\Scheduler;

use DateTimeImmutable;
use Generator;
use Psr\Log\LoggerInterface;
use Symfony\Component\Scheduler\Exception\LogicException;
use Symfony\Component\Scheduler\Generator\MessageContext;
use Symfony\Component\Scheduler\Generator\MessageGeneratorInterface;
use Symfony\Component\Scheduler\Schedule;

/**
 * Generates the messages of one schedule, as Symfony's MessageGenerator does, and records each in its Progress.
 *
 * @internal
 */
final class Messages implements MessageGeneratorInterface
{
    /** How far a schedule that is not stateful catches up in full when it is taken over, or gets its lock. */
    private const CATCH_UP = '-1 hour';

    /** Null until the worker asks, for a handler may make a transport that nobody consumes. */
    private ?Progress $progress = null;

    /** Whose message the worker has, and has neither handled nor failed yet. */
    private ?Place $handling = null;

    /** Somebody else had the schedule's own lock when a message was due. */
    private bool $lockedOut = false;

    /** When this process took the schedule over, or was last locked out. */
    private DateTimeImmutable $absentUntil;

    /** @param int $mostTries of a message whose handler is cut off */
    public function __construct(
        private readonly Schedule $schedule,
        private readonly Record $record,
        private readonly Span $span,
        private readonly int $mostTries,
        private readonly LoggerInterface $logger,
        private readonly Reports $reports,
    ) {
    }

    /** @return Generator<MessageContext, object> */
    public function getMessages(): Generator
    {
        $now = $this->span->now();
        $this->plan($now);
        // @mago-expect analysis:possible-method-access-on-null(2) plan() has set the progress
        if ($this->progress->due($now) === null) {
            return;
        }

        $lock = $this->schedule->getLock();
        $this->lockedOut = $lock?->acquire() === false;
        if ($this->lockedOut) {
            $this->absentUntil = $now;

            return;
        }

        try {
            while (!$this->span->isCutShort() && $place = $this->progress->due($now)) {
                yield from $this->generate($place, $now);
            }
        } finally {
            $lock?->release();
        }
    }

    /** @return array<Place> it takes the schedule over, unless it has already */
    public function places(): array
    {
        if ($this->progress === null) {
            $this->plan($this->span->now());
        }

        return $this->progress->places();
    }

    /** A worker that stops after a message does not come back for the next, so the generator cannot note this. */
    public function messageEnded(): void
    {
        $this->handling?->endMessage();
        $this->handling = null;
    }

    /** Whether this run can do no more for the schedule. */
    public function isDone(): bool
    {
        $end = $this->span->end();

        return $this->span->isCutShort() || ($end !== null && ($this->lockedOut || !$this->progress?->due($end)));
    }

    public function close(): void
    {
        $this->progress?->save();
    }

    private function plan(DateTimeImmutable $now): void
    {
        if ($this->progress === null) {
            $stateful = $this->schedule->getState() !== null;
            $this->progress = new Progress($this->record, $this->schedule->getRecurringMessages(), $stateful, $now);
            $this->absentUntil = $now;
        } elseif ($this->schedule->shouldRestart()) {
            $this->progress->plan($this->schedule->getRecurringMessages());
            $this->reports->list();
        }
        $this->schedule->setRestart(false);
    }

    /** @return Generator<MessageContext, object> the messages of the place's next time */
    private function generate(Place $place, DateTimeImmutable $now): Generator
    {
        $trigger = $place->message->getTrigger();
        // A place that is due has a next time, and plan() has set the progress.
        // @mago-expect analysis:possibly-null-argument(2),possible-method-access-on-null(3)
        $next = $trigger->getNextRunDate($place->next);
        if ($next !== null && $next <= $place->next) {
            throw new LogicException("The trigger \"$trigger\" must return a date after the one that it is given.");
        }
        if ($next !== null && $next <= $this->catchUpFrom($now)) {
            $this->progress->advance($place, $next);

            return;
        }

        $this->reports->begin($this->record->name, $place->message->getId(), $next);

        // One try more than a message has is to skip it. If even that has not ended, the provider is at fault.
        if ($place->tries > $this->mostTries) {
            $this->logSkipped($place);
        } else {
            $context = new MessageContext($this->record->name, $place->message->getId(), $trigger, $place->next, $next);
            yield from $this->provide($place, $context);
        }
        $this->reports->end();
        $this->progress->advance($place, $next);
        $this->progress->save();
    }

    /** @return Generator<MessageContext, object> those of the provider's messages that have not ended */
    private function provide(Place $place, MessageContext $context): Generator
    {
        // @mago-expect analysis:possible-method-access-on-null(3) plan() has set the progress
        $this->progress->begin($place); // the provider runs in the try of its first message
        $messages = $place->message->getMessages($context);

        $position = 0;
        foreach ($messages as $message) {
            if ($position++ < $place->done) {
                continue;
            }
            if ($place->tries > $this->mostTries) {
                $this->logSkipped($place);
                $place->endMessage();

                continue;
            }

            if ($place->tries === 0) {
                $this->progress->begin($place);
            }
            $this->handling = $place;
            yield $context => $message;
            $this->messageEnded();

            // After an array's message comes another save at once. A generator may take its time.
            if (!is_array($messages)) {
                $this->progress->save();
            }
        }
    }

    private function logSkipped(Place $place): void
    {
        $this->reports->fail('a message was cut off, and is not tried again');
        $this->logger->critical('A message of the schedule {name} ({trigger}) is skipped: no try of it ended.', [
            'name' => $this->record->name,
            'trigger' => (string) $place->message->getTrigger(),
        ]);
    }

    /** Of a message's times up to this one, only the last counts. */
    private function catchUpFrom(DateTimeImmutable $now): DateTimeImmutable
    {
        $onlyLast = method_exists($this->schedule, 'shouldProcessOnlyLastMissedRun')
            && $this->schedule->shouldProcessOnlyLastMissedRun();

        return match (true) {
            $onlyLast => $now,
            $this->schedule->getState() === null => $this->absentUntil->modify(self::CATCH_UP),
            default => new DateTimeImmutable('@0'),
        };
    }
}
