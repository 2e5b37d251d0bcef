<?php

declare(strict_types=1);

namespace App;

use Pogod\Symfony\Stamp\{GroupStamp, HandleStamp, PriorityStamp, TagsStamp, UniqueKeyStamp};
use Symfony\Component\Messenger\Stamp\{DelayStamp, TransportNamesStamp};

require_once __DIR__ . '/vendor/autoload_runtime.php';

return function (array $context, array $argv): void {
    $kernel = new Kernel($context['APP_ENV'], false);
    $kernel->boot();
    $container = $kernel->getContainer();
    $outcomes = $container->get('outcomes');
    $send = fn (string $plan, object ...$stamps) => $container->get('bus')->dispatch(new Errand($plan), $stamps);

    switch ($argv[1]) {
        case 'begin':
            $send('retried', new TransportNamesStamp('patient'));
            $send('failed');
            if (Story::has('0.4')) {
                $container->get('bus')->dispatch(new Nap('sleeps'));
                $send('fails');
                $send('waits', new UniqueKeyStamp('waits'));
                $outcomes->signals->toKey('async', 'waits', 'early', ['early' => true]);
            }
            if (Story::has('0.6')) {
                array_map($send, ['gathers', 'mourns', 'card', 'van']);
                $send('reports', $stamp = new HandleStamp());
            }
            file_put_contents('handle', (string) ($stamp->handle ?? ''));
            break;
        case 'queue':
            $stamps = [new GroupStamp('a'), new PriorityStamp(7), new TagsStamp(['b'])];
            $send('stamped', ...$stamps);
            $send('stamped as JSON', new TransportNamesStamp('json'), ...$stamps);
            $send('delayed', new DelayStamp(Story::HOUR * 1000));
            $container->get('bus')->dispatch(new Errand('bytes ', "\xff\0"));
            break;
        case 'row':
            $container->get('doctrine.dbal.default_connection')->transactional(fn () => $send("$argv[2] row"));
            break;
        case 'finish':
            Story::has('0.4') && $outcomes->signals->toKey('async', 'waits', 'late', ['late' => true]);
            Story::has('0.6') && Story::noteValue('result', $outcomes->jobs->job(file_get_contents('handle'))->result);
            break;
    }
};
