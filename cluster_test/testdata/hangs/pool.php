<?php

declare(strict_types=1);

require __DIR__ . '/Hang.php';

$handle = static function (string $message): string {
    Hang::in(json_decode($message)->args[0]);

    return '{"ok":true,"result":null}';
};

while (frankenphp_handle_request($handle)) {
    continue;
}
