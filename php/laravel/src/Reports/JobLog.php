<?php

declare(strict_types=1);

namespace Pogod\Laravel\Reports;

use Illuminate\Bus\Dispatcher;
use Illuminate\Log\Events\MessageLogged;
use Illuminate\Log\Logger;
use Illuminate\Queue\Events\JobProcessing;
use Illuminate\Queue\Jobs\Job;
use Monolog\Formatter\LineFormatter;
use Monolog\Handler\ErrorLogHandler;
use Monolog\Handler\NullHandler;
use Monolog\Handler\StreamHandler;
use Monolog\Handler\TestHandler;
use Monolog\Logger as Monolog;
use Pogod\Laravel\Current\CurrentJob;
use Pogod\Laravel\Current\HostedWorker;
use Pogod\Laravel\Framework\Caller;
use Pogod\Laravel\Framework\Internals;
use Pogod\Laravel\Payload\RawPayload;
use Pogod\Logs\Formatters;
use Pogod\Logs\Processors;
use Pogod\Settings\Parse;
use Throwable;

/**
 * Copies what a job logs to its output.
 *
 * Laravel's event names neither the channel nor the job, so both are taken from the call stack. A job that logs nothing
 * then pays nothing, and no line can reach another job.
 *
 * @internal
 */
final class JobLog
{
    public const VARIABLE = 'POGOD_JOB_LOG';
    public const SETTING = 'queue.connections.pogod.job_log';

    private const LEVELS = Parse::LOG_LEVELS;

    private bool $isCopying = false;
    private bool $followsEncryptedJob = false;
    private ?LineFormatter $formatter = null;

    /** @param value-of<self::LEVELS> $level the lowest that is copied */
    private function __construct(private readonly string $level)
    {
    }

    public static function listen(): void
    {
        $level = Parse::logLevel(config(self::SETTING));
        if (in_array($level, self::LEVELS, true)) {
            $log = new self($level);
            app('events')->listen(MessageLogged::class, $log->hear(...));
            app('events')->listen(JobProcessing::class, $log->beginJob(...));
        }
    }

    /**
     * Laravel's bus keeps a job until the next one runs, and objects in a circle stay longer still. What those of an
     * encrypted job log as they are destroyed must not reach another job's page.
     */
    private function beginJob(JobProcessing $event): void
    {
        $bus = $this->followsEncryptedJob ? app(Dispatcher::class) : null;
        if ($bus instanceof Dispatcher && !$this->isCopying) {
            $this->isCopying = true;
            rescue(static fn () => Internals::forgetLastJob($bus));
            rescue(gc_collect_cycles(...));
            $this->isCopying = false;
        }

        $payload = rescue($event->job->payload(...), report: false);
        $this->followsEncryptedJob = is_array($payload) && RawPayload::isEncrypted($payload);
    }

    private function hear(MessageLogged $event): void
    {
        // A value of the context may log when it is read.
        if ($this->isCopying || self::rank($event->level) < self::rank($this->level)) {
            return;
        }

        $this->isCopying = true;
        try {
            $this->copy($event);
        } catch (Throwable) {
            // The channel has the line, and its copy must not fail the job.
        } finally {
            $this->isCopying = false;
        }
    }

    private static function rank(string $level): int
    {
        return (int) array_search(strtolower($level), self::LEVELS, true);
    }

    private function copy(MessageLogged $event): void
    {
        [$job, $channel, $isOnNode] = [null, null, false];
        foreach (Caller::objects() as $caller) {
            if ($caller instanceof Job && RawPayload::isEncrypted($caller->payload())) { // also around a dispatchSync()
                return;
            }
            $job ??= $caller instanceof CurrentJob ? $caller : null;
            $channel ??= $caller instanceof Logger ? $caller->getLogger() : null;
            $isOnNode = $isOnNode || $caller instanceof HostedWorker;
        }

        if ($job === null || !$channel instanceof Monolog || !self::reaches($event, $channel, self::writes(...))) {
            return;
        }
        if ($isOnNode && self::reaches($event, $channel, self::prints(...))) {
            return;
        }

        // The processors of the channel and of its handlers stay, because they may remove secrets.
        $handlers = $channel->getHandlers();
        $lines = new TestHandler($this->level);
        $lines->setFormatter($this->formatter ??= self::formatter());
        array_map($lines->pushProcessor(...), array_reverse(Processors::of($handlers)));
        (clone $channel)->setHandlers([$lines])->log($event->level, $event->message, $event->context);
        foreach ($lines->getRecords() as $record) {
            // @mago-expect analysis:possibly-invalid-argument a formatter of lines makes a text
            $job->attemptReport()->log(Formatters::lineOf($record, $handlers) ?? rtrim($record['formatted']));
        }
    }

    /** @param callable(object): bool $kind chooses among the channel's handlers */
    private static function reaches(MessageLogged $event, Monolog $channel, callable $kind): bool
    {
        $handlers = array_values(array_filter($channel->getHandlers(), $kind));

        return (clone $channel)->setHandlers($handlers)->isHandling(Monolog::toMonologLevel($event->level));
    }

    /** By default, Laravel logs deprecations to a channel that drops them. */
    private static function writes(object $handler): bool
    {
        return !$handler instanceof NullHandler;
    }

    /** Whether a node has the line in its worker's output already. php://stderr only reaches the node's log. */
    private static function prints(object $handler): bool
    {
        return $handler instanceof StreamHandler
            ? $handler->getUrl() === 'php://output'
            : $handler instanceof ErrorLogHandler && !ini_get('error_log');
    }

    private static function formatter(): LineFormatter
    {
        $format = '[%datetime%] %level_name%: %message% %context%';
        $formatter = new LineFormatter($format, 'H:i:sP', ignoreEmptyContextAndExtra: true);
        $formatter->setMaxNormalizeDepth(5);
        $formatter->setMaxNormalizeItemCount(20);

        return $formatter;
    }
}
