<?php

declare(strict_types=1);

namespace Pogod\Transactions;

/**
 * The transactions that are begun from now on. One that is open already, such as a test's own, does not count.
 *
 * @internal
 */
final class Watch
{
    /** @var array<string, int> */
    private readonly array $before;

    public function __construct(private readonly Connections $connections)
    {
        $this->before = $connections->depths();
    }

    /** @return list<string> the connections on which one is open */
    public function open(): array
    {
        $names = [];
        foreach ($this->connections->depths() as $name => $depth) {
            if ($depth > ($this->before[$name] ?? 0)) {
                $names[] = (string) $name;
            }
        }

        return $names;
    }

    /**
     * For the end of a job. An open transaction would swallow the commits of all later jobs.
     *
     * @return list<string> the connections on which one was open
     */
    public function rollBack(): array
    {
        $names = $this->open();
        foreach ($names as $name) {
            $this->connections->rollBack($name, $this->before[$name] ?? 0);
        }

        return $names;
    }
}
