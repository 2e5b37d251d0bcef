<?php

declare(strict_types=1);

namespace Pogod\Logs;

use Monolog\Formatter\FormatterInterface;
use Monolog\Handler\FormattableHandlerInterface;
use Monolog\Handler\HandlerInterface;
use Monolog\LogRecord;

/**
 * Passes a record through the application's own formatters on its way to a job's page, because they may hide secrets.
 * A record of Monolog 2 is an array.
 *
 * @internal
 */
final class Formatters
{
    /**
     * The formatter of a handler that takes the record goes first. Each further one gets the line so far as a message.
     *
     * @param array<HandlerInterface> $handlers
     *
     * @return string|null null if no formatter hides anything
     */
    public static function lineOf(array|LogRecord $record, array $handlers): ?string
    {
        // @mago-expect analysis:possibly-invalid-argument Monolog 2 has arrays for records
        $taking = array_filter($handlers, static fn (HandlerInterface $one): bool => $one->isHandling($record));

        $line = null;
        foreach (self::of([...$taking, ...$handlers]) as $formatter) {
            // @mago-expect analysis:possibly-invalid-argument Monolog 2 has arrays for records
            $formatted = $formatter->format($record);
            $line = rtrim(is_string($formatted) ? $formatted : json_encode($formatted, JSON_THROW_ON_ERROR));

            $rest = ['message' => $line, 'context' => [], 'extra' => []];
            $record = is_array($record) ? $rest + $record : $record->with(...$rest);
        }

        return $line;
    }

    /**
     * @param array<HandlerInterface> $handlers
     *
     * @return array<string, FormatterInterface> one of each class
     */
    private static function of(array $handlers): array
    {
        $own = [];
        foreach (Handlers::within($handlers) as $handler) {
            // A handler that wraps another has no formatter, and may make that handler when it is asked for one.
            $hasOne = $handler instanceof FormattableHandlerInterface && property_exists($handler, 'formatter');
            $formatter = $hasOne ? $handler->getFormatter() : null;
            if ($formatter !== null && self::mayHide($formatter)) {
                $own[$formatter::class] ??= $formatter;
            }
        }

        return $own;
    }

    /** Those of Monolog and Symfony show all, unless their format leaves the context out. */
    private static function mayHide(FormatterInterface $formatter): bool
    {
        $format = Handlers::member($formatter, 'format');

        return preg_match('/^(Monolog|Symfony)\\\\[\w\\\\]+$/D', $formatter::class) !== 1
            || (is_string($format) && !str_contains($format, '%context%'));
    }
}
