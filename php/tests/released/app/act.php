<?php

declare(strict_types=1);

use App\Story;
use Pogod\{Client, Handle};

require __DIR__ . '/autoload.php';

$client = new Client();

switch ($argv[1]) {
    case 'begin':
        if (Story::has('0.4')) {
            $client->push('default', 'sleeps');
            $client->push('default', 'fails');
            $client->push('default', 'waits', ['unique_key' => 'waits']);
            $client->signalKey('default', 'waits', 'early', '{"early":true}');
        }
        if (Story::has('0.6')) {
            array_map(fn (string $plan) => $client->push('default', $plan), ['gathers', 'mourns', 'card', 'van']);
            $client->push('default', 'reports', ['tags' => [($handle = new Handle())->tag()]]);
        }
        file_put_contents('handle', serialize($handle ?? null));
        break;
    case 'queue':
        $client->push('default', 'ready');
        file_put_contents('client', serialize($client));
        break;
    case 'use-client':
        unserialize(file_get_contents('client'))->push('default', 'of the stored client');
        break;
    case 'finish':
        Story::has('0.4') && $client->signalKey('default', 'waits', 'late', '{"late":true}');
        Story::has('0.6') && Story::noteValue('result', $client->job(unserialize(file_get_contents('handle')))->result);
        break;
}
