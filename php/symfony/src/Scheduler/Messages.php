<?php

declare(strict_types=1);

namespace Pogod\Symfony\Scheduler;

use DateTimeImmutable;
use Generator;
use Psr\Clock\ClockInterface;
use Psr\Log\LoggerInterface;
use Symfony\Component\Scheduler\Exception\LogicException;
use Symfony\Component\Scheduler\Generator\MessageContext;
use Symfony\Component\Scheduler\Generator\MessageGeneratorInterface;
use Symfony\Component\Scheduler\RecurringMessage;
use Symfony\Component\Scheduler\Schedule;

/**
 * Generates the messages of one schedule, up to the end of a run.
 *
 * @internal
 */
final class Messages implements MessageGeneratorInterface
{
    /** A message that kills its process must not stop the schedule for ever. */
    private const MOST_TRIES = 3;

    /** How far a schedule that is not stateful catches up in full. */
    private const CATCH_UP = '-1 hour';

    /** Also true until the worker asks, for a handler may make a transport that nobody consumes. */
    private bool $done = true;

    private bool $planned = false;

    /** The worker has a message, and has neither handled nor failed it yet. */
    private bool $handling = false;

    public function __construct(
        private readonly Schedule $schedule,
        private readonly Progress $progress,
        private readonly DateTimeImmutable $end,
        private readonly ClockInterface $clock,
        private readonly LoggerInterface $logger,
    ) {
    }

    /** @return Generator<MessageContext, object> */
    public function getMessages(): Generator
    {
        $now = min($this->clock->now(), $this->end);
        if (!$this->planned || $this->schedule->shouldRestart()) {
            $this->progress->plan($this->schedule->getRecurringMessages());
            $this->schedule->setRestart(false);
            $this->planned = true;
        } elseif ($this->done || $this->progress->due($now) === null) {
            return;
        }

        $lock = $this->schedule->getLock();
        if ($lock?->acquire() === false) {
            $this->done = true; // the next run tries again

            return;
        }

        try {
            while ($due = $this->progress->due($now)) {
                yield from $this->generate(...$due);
            }
            $this->progress->handledUntil($now);
            $this->progress->save();
            $this->done = $this->progress->due($this->end) === null;
        } finally {
            $lock?->release();
        }
    }

    public function messageEnded(): void
    {
        $this->handling = false;
    }

    public function isDone(): bool
    {
        return $this->done;
    }

    /** @return Generator<MessageContext, object> */
    private function generate(RecurringMessage $recurring, DateTimeImmutable $time): Generator
    {
        $trigger = $recurring->getTrigger();
        $next = $trigger->getNextRunDate($time);
        if ($next !== null && $next <= $time) {
            throw new LogicException("The trigger \"$trigger\" must return a date after the one that it is given.");
        }
        if (($next !== null && $next <= $this->catchUpFrom()) || !$this->beginTry($recurring)) {
            $this->progress->advance($recurring, $next);

            return;
        }

        $context = new MessageContext($this->progress->name, $recurring->getId(), $trigger, $time, $next);
        $messages = iterator_to_array($recurring->getMessages($context), false);
        $left = count($messages);
        try {
            foreach ($messages as $message) {
                [$left, $this->handling] = [$left - 1, true];
                yield $context => $message;
                $this->handling = false;
            }
        } finally {
            // A worker that stops after a message does not come back for the next. An exit also leads here.
            if ($left === 0 && !$this->handling) {
                $this->progress->advance($recurring, $next);
                $this->progress->save();
            }
        }
    }

    private function beginTry(RecurringMessage $recurring): bool
    {
        if ($this->progress->countTry($recurring) > self::MOST_TRIES) {
            $this->logger->critical('A message of the schedule {name} ({trigger}) is skipped: no try of it ended.', [
                'name' => $this->progress->name,
                'trigger' => (string) $recurring->getTrigger(),
            ]);

            return false;
        }
        $this->progress->save();

        return true;
    }

    /** Of a message's times up to this one, only the last counts. */
    private function catchUpFrom(): DateTimeImmutable
    {
        $onlyLast = method_exists($this->schedule, 'shouldProcessOnlyLastMissedRun')
            && $this->schedule->shouldProcessOnlyLastMissedRun();

        return match (true) {
            $onlyLast => min($this->clock->now(), $this->end),
            $this->schedule->getState() === null => $this->end->modify(self::CATCH_UP),
            default => new DateTimeImmutable('@0'),
        };
    }
}
