<?php

declare(strict_types=1);

namespace Pogod\Symfony\Reports;

use Generator;
use Pogod\Attempts\Report;
use Pogod\Symfony\Messenger\JobStamp;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Handler\HandlerDescriptor;
use Symfony\Component\Messenger\Stamp\NonSendableStampInterface;

/**
 * Where the reports of a handler go. As a stamp, it stands for the job of a fake.
 *
 * @internal
 */
final class HandlerReport implements NonSendableStampInterface
{
    /** It is static, so that `new Reports()` in a unit test reaches the fake of `new Steps()`. */
    private static ?self $current = null;

    /** @param Report|null $log takes what the handler logs */
    public function __construct(
        public readonly Report $report = new Report(),
        private readonly HandlerResults $results = new HandlerResults(),
        private readonly ?Report $log = null,
        private readonly string $handler = '',
    ) {
    }

    public static function current(): self
    {
        return self::$current ?? new self();
    }

    public static function currentLog(): ?Report
    {
        return self::$current?->log;
    }

    /**
     * Gives Messenger the handlers, each with its report as the current one until the next is asked for.
     *
     * @param iterable<HandlerDescriptor> $handlers
     *
     * @return iterable<HandlerDescriptor>
     */
    public static function follow(Envelope $envelope, iterable $handlers): iterable
    {
        return self::ofMessage($envelope)?->each($handlers) ?? $handlers;
    }

    /** Calls $handle with this report as the current one. */
    public function during(callable $handle): void
    {
        $outer = self::$current;
        self::$current = $this;
        try {
            $handle();
        } finally {
            self::$current = $outer;
        }
    }

    public function setResult(mixed $value): void
    {
        $json = Report::encode($value);
        $this->report->setEncodedResult($json);
        $this->results->note($this->handler, $json);
    }

    private static function ofMessage(Envelope $envelope): ?self
    {
        if ($job = $envelope->last(JobStamp::class)) {
            return new self($job->attempt->report(), $job->results, $job->attempt->report());
        }

        // A synchronous message within a job shares only its log.
        return $envelope->last(self::class) ?? (self::$current ? new self(log: self::$current->log) : null);
    }

    /**
     * @param iterable<HandlerDescriptor> $handlers
     *
     * @return Generator<HandlerDescriptor>
     */
    private function each(iterable $handlers): Generator
    {
        $outer = self::$current;
        try {
            foreach ($handlers as $handler) {
                $this->results->hasReachedHandler = true;
                self::$current = $handler->getBatchHandler() === null
                    ? new self($this->report, $this->results, $this->log, $handler->getName())
                    : null; // a batch belongs to many jobs

                yield $handler;
            }
        } finally {
            self::$current = $outer;
        }
    }
}
