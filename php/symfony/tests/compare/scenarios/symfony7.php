<?php

use App\Order;
use App\Signed;
use App\Stage;
use Symfony\Component\Messenger\Stamp\DeduplicateStamp;

return [
    'deduplication' => [
        fn (Stage $s) => $s
            ->send(new Order('a', ['throw', 'ok']), stamps: [new DeduplicateStamp('key')])
            ->send(new Order('b'), stamps: [new DeduplicateStamp('key')])
            ->work()
            ->send(new Order('c'), stamps: [new DeduplicateStamp('key')])
            ->work(),
        ['done a' => 1, 'begin b' => 0, 'done c' => 1],
    ],
    'an exception sets the delay' => [
        fn (Stage $s) => $s->send(new Order('a', ['recover later', 'ok']))->work(),
        ['Delay(30)' => 3],
    ],
    'a signed message' => [
        fn (Stage $s) => $s->send(new Signed())->work(),
        ['trusted' => 1],
    ],
    'a missing signature' => [
        fn (Stage $s) => $s->forge(new Signed())->send(new Order('b'))->work(),
        ['trusted' => 0, 'done b' => 1],
    ],
    'failed:retry skips' => [
        fn (Stage $s) => $s->send(new Order('a', ['give up']))->work()->console('failed:retry ID', "skip\n"),
        ['Skip async' => 1, 'left in failed a' => 1],
    ],
];
