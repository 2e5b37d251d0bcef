<?php

declare(strict_types=1);

require __DIR__ . '/push.php';

while (frankenphp_handle_request(static fn () => pushAll($_GET['payload']))) {
    continue;
}
