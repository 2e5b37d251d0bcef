<?php

declare(strict_types=1);

// The first task is slow, so the results of the others wait in the node.
try {
    $tasks = array_map(
        fn (string $class): int => pogo_dispatch($class, ['text' => str_repeat('x', 1_000_000)]),
        ['Slow', ...array_fill(0, 20, 'Part')],
    );
    foreach ($tasks as $task) {
        pogo_await($task, 30);
        echo 'r';
    }
} catch (RuntimeException $refusal) {
    echo $refusal->getMessage();
}
