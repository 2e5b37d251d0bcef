<?php
// Asks again after it was told to leave its loop.
$refused = 0;
register_shutdown_function(static function () use (&$refused): void { echo "$refused false\n"; });
for (;;) {
    $refused += (int) !frankenphp_handle_request(static fn () => null);
}
