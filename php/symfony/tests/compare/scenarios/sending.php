<?php

use App\Order;
use App\Stage;
use App\Task;
use App\TenantStamp;
use Pogod\Symfony\Stamp\GroupStamp;
use Pogod\Symfony\Stamp\PriorityStamp;
use Pogod\Symfony\Stamp\TagsStamp;
use Symfony\Component\Messenger\Message\RedispatchMessage;
use Symfony\Component\Messenger\Stamp\BusNameStamp;
use Symfony\Component\Messenger\Stamp\DelayStamp;
use Symfony\Component\Mime\Email;

return [
    'messages in order' => [
        fn (Stage $s) => $s->send([new Order('a'), new Order('b'), new Task('c')])->work(),
        ['Handled async' => 3],
    ],
    'a delay' => [
        fn (Stage $s) => $s->send(new Order('a'), stamps: [new DelayStamp(50)])->work(),
        ['done a' => 1],
    ],
    'a delay in the past' => [
        fn (Stage $s) => $s->send(new Order('a'), stamps: [new DelayStamp(-5000)])->work(),
        ['done a' => 1],
    ],
    'a long delay' => [
        fn (Stage $s) => $s
            ->send(new Order('a'), stamps: [new DelayStamp(3_600_000)])
            ->send(new Order('b'))
            ->work(left: 1)
            ->console('stats async'),
        ['begin a' => 0, 'done b' => 1],
    ],
    'custom stamps' => [
        fn (Stage $s) => $s
            ->send(new Order('a', ['throw', 'ok']), stamps: [new TenantStamp('x'), new TenantStamp('y')])
            ->work(),
        ['Tenant({"tenant":"x"},{"tenant":"y"})' => 6],
    ],
    'stamps of a listener' => [
        fn (Stage $s) => $s->send(new Order('stamped', ['throw', 'ok']))->work(),
        ['{"tenant":"added"},{"tenant":"added"}' => 2],
    ],
    'JSON with stamps in headers' => [
        fn (Stage $s) => $s->send(new Order('a', ['throw', 'ok'], 'é"\\'), 'json', [new TenantStamp('x')])->work(),
        ['done a %C3%A9%22%5C' => 1],
    ],
    'JSON with the stamps of pogod' => [
        fn (Stage $s) => $s
            ->send(new Order('a', ['throw']), 'json', [new GroupStamp('g'), new PriorityStamp(7), new TagsStamp(['t'])])
            ->work(),
        ['left in failed' => 1, 'Tags({"tags":["t"]})' => 10],
    ],
    'quotes and slashes' => [
        fn (Stage $s) => $s->send(new Order('a', data: "\0'\\0\""))->work(),
        ['done a %00%27%5C0%22' => 1],
    ],
    'bytes in a message' => [
        fn (Stage $s) => $s->send(new Order('a', ['throw', 'ok'], "\xff\0"))->work(),
        ['done a %FF%00' => 1],
    ],
    'a binary body' => [
        fn (Stage $s) => $s->send(new Order('a', ['throw', 'ok']), 'zipped')->work(),
        ['Handled zipped' => 1],
    ],
    'the first transport goes first' => [
        fn (Stage $s) => $s
            ->send([new Order('a'), new Order('b')], 'low')
            ->send([new Order('c'), new Order('d')])
            ->work(),
        ['Handled low' => 2, 'Handled async' => 2],
    ],
    'from_transport' => [
        fn (Stage $s) => $s->send(new Order('a'), ['async', 'low'])->work(),
        ['done a' => 2, 'only low a' => 1],
    ],
    'beside the transport sync' => [
        fn (Stage $s) => $s->send(new Order('a'), ['sync', 'low'])->work(),
        ['Handled low' => 1, 'only low a' => 1],
    ],
    'two buses' => [
        fn (Stage $s) => $s->send(new Order('a'), bus: 'strict')->send(new Order('b'))->work(),
        ['only strict a' => 1, 'only strict b' => 0],
    ],
    'validation in the worker' => [
        fn (Stage $s) => $s->send(new Order('invalid'), stamps: [new BusNameStamp('strict.bus')])->work(),
        ['gives up after ValidationFailedException' => 1, 'begin' => 0],
    ],
    'a handler dispatches' => [
        fn (Stage $s) => $s->send(new Order('a', ['dispatch, throw', 'dispatch']))->work(),
        ['done child' => 2],
    ],
    'what a handler dispatches goes before a later transport' => [
        fn (Stage $s) => $s->send([new Order('a', ['dispatch']), new Order('b')], 'low')->work(),
        ['done child' => 1],
    ],
    'dispatch after the current bus' => [
        fn (Stage $s) => $s->send(new Order('a', ['defer, throw', 'defer']))->work(),
        ['done child' => 1],
    ],
    'redispatch' => [
        fn (Stage $s) => $s->send(new RedispatchMessage(new Order('a'), 'low'))->work(),
        ['only low a' => 1],
    ],
    'a handled envelope is sent again' => [
        fn (Stage $s) => $s->send(new Order('echo'))->work(),
        ['done echo' => 2],
    ],
    'a failing envelope is sent again' => [
        fn (Stage $s) => $s->send(new Order('echo', ['throw', 'ok', 'throw', 'ok']))->work(),
        ['done echo' => 4],
    ],
    'mail' => [
        function (Stage $s) {
            $mail = (new Email())->from('a@example.org')->to('b@example.org')->subject('Hello')->attach("\xff\0");
            $s->container->get('post')->send($mail);
            $s->work();
        },
        ['mailed Hello ff00' => 1],
    ],
    'messenger:stats' => [
        fn (Stage $s) => $s->send([new Order('a'), new Order('b')], 'low')->console('stats')->work(),
        ['async 0 low 2' => 1],
    ],
];
