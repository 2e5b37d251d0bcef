<?php

// The pages in worker mode.
declare(strict_types=1);

require __DIR__ . '/find.php';

while (frankenphp_handle_request(static fn () => print(faults()))) {
}
