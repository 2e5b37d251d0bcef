<?php

// A task returns its arguments.

declare(strict_types=1);

while (frankenphp_handle_request(fn (string $task): array => ['ok' => true, 'result' => json_decode($task)->args])) {
}
