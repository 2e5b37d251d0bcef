<?php

declare(strict_types=1);

namespace Pogod\Symfony\Logs;

use Monolog\Handler\AbstractHandler;
use Monolog\Handler\ErrorLogHandler;
use Monolog\Handler\Handler;
use Monolog\Handler\HandlerInterface;
use Monolog\Handler\StreamHandler;
use Monolog\Logger;
use Monolog\LogRecord;
use Pogod\Logs\Formatters;
use Pogod\Logs\Processors;
use Pogod\Symfony\Reports\HandlerReport;
use Throwable;

/**
 * The first handler of each of Monolog's channels. It lets every record go on. A record of Monolog 2 is an array.
 *
 * @internal
 */
final class MonologHandler extends Handler
{
    private const CONSOLE_HANDLER = 'Symfony\Bridge\Monolog\Handler\ConsoleHandler';
    private const FRAMEWORK_CHANNELS = [
        'cache', 'deprecation', 'doctrine', 'event', 'http_client', 'lock', 'mailer', 'messenger', 'php',
    ];

    /** @param list<HandlerInterface> $others those that follow it */
    public function __construct(private readonly JobLog $log, private readonly array $others)
    {
    }

    public function isHandling(array|LogRecord $record): bool
    {
        return $this->log->takes(self::levelOf($record));
    }

    public function handle(array|LogRecord $record): bool
    {
        $level = self::levelOf($record);
        $isNoise = JobLog::isRoutine($level) && in_array($record['channel'], self::FRAMEWORK_CHANNELS, true);
        if ($this->log->takes($level) && !$isNoise && !$this->willBeInOutput($record)) {
            $this->copy($level, $record);
        }

        return false;
    }

    private function copy(string $level, array|LogRecord $record): void
    {
        try {
            $record = is_array($record) ? $record : clone $record; // a processor may change its "extra" in place
            foreach (Processors::of($this->others) as $processor) {
                $record = $processor($record);
            }
            $line = Formatters::lineOf($record, $this->others);
            $line === null
                ? $this->log->add($level, $record['message'], $record['context'])
                : HandlerReport::currentLog()?->log($line);
        } catch (Throwable) {
            // The line may still have its secrets, and its copy must not fail the job.
        }
    }

    private static function levelOf(array|LogRecord $record): string
    {
        return strtolower(is_array($record) ? Logger::getLevelName($record['level']) : $record->level->name);
    }

    private function willBeInOutput(array|LogRecord $record): bool
    {
        foreach (JobLog::hasPrinted() ? $this->others : [] as $handler) {
            // @mago-expect analysis:possibly-invalid-argument Monolog 2 has arrays for records
            if (!$handler instanceof AbstractHandler || !$handler->isHandling($record)) {
                continue;
            }
            if (self::prints($handler)) {
                return true;
            }
            if (!$handler->getBubble()) {
                return false;
            }
        }

        return false;
    }

    /** php://stderr and php://stdout are the process's, and not the job's. */
    private static function prints(AbstractHandler $handler): bool
    {
        // @mago-expect analysis:impossible-type-comparison(2) the class is one of MonologBridge, which is optional
        return is_a($handler, self::CONSOLE_HANDLER)
            || ($handler instanceof ErrorLogHandler && JobLog::hasErrorLog())
            || ($handler instanceof StreamHandler && $handler->getUrl() === 'php://output');
    }
}
