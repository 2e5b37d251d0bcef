<?php

// The worker of a schedule that starts PHP for each run, as Laravel's does.
declare(strict_types=1);

$command = [getenv('PHP_BINARY'), dirname(__DIR__) . '/cli/nested.php', '1'];
while (frankenphp_handle_request(static fn () => passthru(implode(' ', array_map('escapeshellarg', $command))))) {
}
