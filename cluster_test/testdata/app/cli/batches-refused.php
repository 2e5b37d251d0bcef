<?php

// Prints what the functions for batches answer if the node does not know them, and how often they warn of that.

declare(strict_types=1);

$warnings = 0;
set_error_handler(function (int $level, string $message) use (&$warnings): void {
    $warnings += (int) str_contains($message, 'the node is older');
});

pogo_queue_push_many('first', ['a', 'b']);
$job = json_decode(pogo_queue_reserve(['first'], 60), true);
$taken = pogo_queue_reserve_many(['first'], 5, 60);
$settled = json_decode(pogo_queue_settle_many([$job + ['fail' => 'by wish']]));
$acked = pogo_queue_ack_async('first', $job['id']);

echo "taken=$taken settled=$settled->code codes=", json_encode($settled->codes ?? null);
echo " acked=$acked warnings=$warnings";
