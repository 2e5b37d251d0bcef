<?php

declare(strict_types=1);

namespace App\Compare;

use Closure;

/** Something that an application does with its queue, and what must come of it. */
final class Scenario
{
    /**
     * @param Closure $play pushes jobs while the worker waits. It does them at each `yield`, or else at the end.
     *     A closure for a job must be the first on its line: Laravel finds its code by the line.
     * @param list<string> $shows lines that both records have in this order, with * for any text
     * @param list<Difference> $differs what may differ between the records, and must
     * @param string|null $needs a class, an interface or a "Class::method" that older Laravels lack
     */
    public function __construct(
        public readonly Closure $play,
        public readonly array $shows,
        public readonly array $differs = [],
        public readonly ?string $needs = null,
    ) {
    }

    /** @return array<string, self> by name. The variable SCENARIOS may choose some by a regular expression. */
    public static function all(): array
    {
        $all = [];
        foreach (glob(__DIR__ . '/scenarios/*.php') as $file) {
            foreach (require $file as $name => $scenario) {
                $all[basename($file, '.php') . ": $name"] = $scenario;
            }
        }

        return array_intersect_key($all, array_flip(preg_grep('~' . getenv('SCENARIOS') . '~', array_keys($all))));
    }

    public function canRun(): bool
    {
        return !$this->needs || self::exists($this->needs);
    }

    private static function exists(string $name): bool
    {
        return str_contains($name, '::')
            ? method_exists(...explode('::', $name))
            : class_exists($name) || interface_exists($name);
    }
}
