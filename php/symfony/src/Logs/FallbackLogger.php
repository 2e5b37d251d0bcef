<?php

declare(strict_types=1);

namespace Pogod\Symfony\Logs;

use Closure;
use Symfony\Component\HttpKernel\Log\Logger;

/**
 * The logger of an application without Monolog. It is no decorator, because the profiler looks at a logger's type.
 *
 * @internal
 */
final class FallbackLogger extends Logger
{
    public JobLog $jobLog;

    /** @param array<mixed> $context */
    public function log(mixed $level, mixed $message, array $context = []): void
    {
        parent::log($level, $message, $context);

        if ($this->jobLog->takes($level) && !self::isNoise($level) && !$this->isInOutput($level)) {
            $this->jobLog->add($level, $message, $context);
        }
    }

    /** This logger has no channels, so only the caller shows whose record it is. */
    private static function isNoise(string $level): bool
    {
        if (!JobLog::isRoutine($level)) {
            return false;
        }

        foreach (debug_backtrace(DEBUG_BACKTRACE_IGNORE_ARGS, 4) as $frame) {
            $class = $frame['class'] ?? '';
            if (!is_a(self::class, $class, allow_string: true)) {
                return str_starts_with($class, 'Symfony\\') || str_starts_with($class, 'Doctrine\\');
            }
        }

        return false;
    }

    /** Symfony has no getters for the logger's level and stream. */
    private function isInOutput(string $level): bool
    {
        // @mago-expect analysis:invalid-property-read(2) the closure is bound to Symfony's Logger
        $usesErrorLog = static fn (Logger $logger): bool => !isset($logger->handle)
            && isset($logger->minLevelIndex)
            && constant(Logger::class . '::LEVELS')[$level] >= $logger->minLevelIndex;

        return JobLog::hasErrorLog() && Closure::bind($usesErrorLog, null, Logger::class)($this);
    }
}
