<?php

declare(strict_types=1);

$handle = static function (string $message): array {
    $name = json_decode($message)->class;
    if ($name === 'slow') {
        while (!file_exists(__DIR__ . '/page-has-given-up')) {
            usleep(10_000);
        }
        usleep(200_000);
        pogo_websocket_publish('shop', 'news', 'done', '"the slow task"');
    }

    return ['ok' => true, 'result' => $name];
};

while (frankenphp_handle_request($handle)) {
}
