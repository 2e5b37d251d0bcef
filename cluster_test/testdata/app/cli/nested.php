<?php

// Prints the code of a push, and starts itself again by PHP_BINARY, down to the depth 2.
declare(strict_types=1);

echo pogo_queue('nested');
$depth = (int) ($argv[1] ?? 0);
if ($depth < 2) {
    passthru(implode(' ', array_map('escapeshellarg', [PHP_BINARY, __FILE__, (string) ($depth + 1)])));
}
