<?php

// A pool whose tasks return the report.
declare(strict_types=1);

require __DIR__ . '/find.php';

while (frankenphp_handle_request(static fn (): array => ['ok' => true, 'result' => faults()])) {
}
