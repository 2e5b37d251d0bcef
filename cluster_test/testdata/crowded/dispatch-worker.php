<?php

declare(strict_types=1);

do {
    $goesOn = frankenphp_handle_request(function (string $task): array {
        usleep(str_starts_with($task, '{"class":"Slow"') ? 2_000_000 : 0);

        return ['ok' => true, 'result' => str_repeat('x', 2_000_000)];
    });
} while ($goesOn);
