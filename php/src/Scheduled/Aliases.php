<?php

declare(strict_types=1);

namespace Pogod\Scheduled;

/**
 * The other keys under which the node may know the tasks of one list.
 *
 * @internal
 */
final class Aliases
{
    /** @var array<string, list<string>> by key */
    private array $all = [];

    /** @param list<Task> $tasks */
    public function __construct(array $tasks = [])
    {
        $taken = array_column($tasks, 'key');
        foreach ($tasks as $task) {
            if ($task->aliases !== []) {
                $this->all[$task->key] = array_values(array_diff($task->aliases, $taken));
            }
        }
    }

    /** @return array{aliases?: list<string>} for a task, a run or a skip in a report */
    public function fieldFor(string $key): array
    {
        return isset($this->all[$key]) ? ['aliases' => $this->all[$key]] : [];
    }
}
