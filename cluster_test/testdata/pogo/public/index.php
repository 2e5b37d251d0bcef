<?php

declare(strict_types=1);

$handle = static function (): void {
    pogo_queue_push('mail', 'the job');
    echo pogo_await(pogo_dispatch('quick'), 60), ', ';

    $slow = pogo_dispatch('slow');
    try {
        pogo_await($slow, 0.5);
    } catch (RuntimeException $e) {
        echo $e->getMessage();
    }
    touch(dirname(__DIR__) . '/page-has-given-up');
};

while (frankenphp_handle_request($handle)) {
}
