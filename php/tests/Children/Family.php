<?php

declare(strict_types=1);

namespace Pogod\Tests\Children;

use Closure;
use Pogod\Steps\ChildOutcome;
use Pogod\Steps\ChildrenFailed;
use RuntimeException;

/** The code of Table's jobs. It is copied into the project, and leaves its notes there. */
final class Family
{
    /**
     * Is the handler of parents and children. Each has two tries and no back-off, and sets what this returns as result.
     *
     * @param Steps|object                         $steps or a job with its methods
     * @param Closure(string, string, ?int): mixed $child makes a child of its name, its queue, and seconds to expiry
     */
    public static function handle(string $name, object $steps, Closure $child): string
    {
        [$childEnd, $parentEnd, $timeout, $key] = explode(', ', $name) + [3 => null];
        if ($key === null) {
            $children = fn (): iterable => self::children($name, $childEnd, $parentEnd, $child);
            self::runParent($name, $steps, $children, (int) $timeout ?: null);
        } else {
            self::runChild($name, $steps, $key, $childEnd);
        }

        return $key ?? 'parent';
    }

    /** A gate is a child that keeps the parent waiting after the subject has ended. */
    public static function hasGate(string $childEnd, string $parentEnd): bool
    {
        return $childEnd === 'retried by hand'
            || in_array($parentEnd, ['timed out', 'cancelled'])
            || [$childEnd, $parentEnd] === ['expired', 'restored'];
    }

    /** Where the subject is pushed first. Only `default` has workers. */
    public static function queueOf(string $cell): string
    {
        return str_starts_with($cell, 'queue') || str_starts_with($cell, 'expired')
            ? preg_replace('/\W+/', '-', $cell)
            : 'default';
    }

    private static function children(string $cell, string $childEnd, string $parentEnd, Closure $child): iterable
    {
        yield 'sibling' => $child("$cell, sibling", 'default', null);
        yield 'subject' => is_file(self::notesOf($cell))
            ? $child("$cell, substitute", 'default', null)
            : $child("$cell, subject", self::queueOf($cell), $childEnd === 'expired' ? 1 : null);

        if (self::hasGate($childEnd, $parentEnd)) {
            yield 'gate' => $child("$cell, gate", 'default', null);
        }
    }

    private static function runParent(string $cell, object $steps, Closure $children, ?int $timeout): void
    {
        try {
            self::note($cell, $steps->all($cell, $children, $timeout));
        } catch (ChildrenFailed $e) {
            $ends = array_map(fn (ChildOutcome $child): string => $child->result ?? $child->state, $e->outcomes);
            self::note($cell, $ends + ($e->timedOut ? ['timed out' => true] : []));

            throw $e;
        }
    }

    private static function runChild(string $name, object $steps, string $key, string $end): void
    {
        if (in_array($key, ['subject', 'gate'])) {
            $steps->waitFor('go');
        }

        self::note($name, 'ran');
        $failures = ['failed' => 2, 'retried by hand' => 2, 'retried by the framework' => 1][$end] ?? 0;
        if ($key === 'subject' && count(file(self::notesOf($name))) <= $failures) {
            throw new RuntimeException('not this time');
        }
    }

    private static function note(string $name, mixed $what): void
    {
        file_put_contents(self::notesOf($name), json_encode($what) . "\n", FILE_APPEND);
    }

    private static function notesOf(string $name): string
    {
        return __DIR__ . "/$name.notes";
    }
}
