<?php

declare(strict_types=1);

do {
    $goesOn = frankenphp_handle_request(fn (string $task): array => ['ok' => true, 'result' => $task]);
} while ($goesOn);
