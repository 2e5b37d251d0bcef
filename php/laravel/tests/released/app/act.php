<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Console\Kernel;
use Illuminate\Support\Facades\{Artisan, Bus, Cache, DB, Queue};
use Pogod\Laravel\Pogod;

require __DIR__ . '/vendor/autoload.php';
(require __DIR__ . '/bootstrap/app.php')->make(Kernel::class)->bootstrap();

switch ($argv[1]) {
    case 'begin':
        dispatch(new Parcel('released'));
        dispatch(new Parcel('failed'));
        if (Story::has('0.3')) {
            Cache::store('pogod')->forever('value', ['bytes' => "\xff", 'parcel' => new Parcel('cached')]);
            Cache::store('pogod')->increment('count', 7);
            Cache::store('pogod')->lock('lock', 0, 'owner')->get();
        }
        if (Story::has('0.4')) {
            (require 'vendor/pogod/pogod/php/laravel/stubs/outbox-migration.php')->up();
            dispatch(new SecretPurchase('sleeps'));
            dispatch(new Purchase('fails'));
            dispatch(new SecretPurchase('waits'));
            (new SecretPurchase('waits'))->signal('early', ['early' => true]);
        }
        if (Story::has('0.6')) {
            array_map(fn (string $plan) => dispatch(new Album($plan)), ['gathers', 'mourns', 'card', 'van']);
            $handle = Pogod::dispatch(new SecretAlbum('reports'));
        }
        $skipped = Story::has('0.7') ? Pogod::dispatch(new Album('skipped')) : null;
        file_put_contents('handles', serialize([$handle ?? null, $skipped]));
        break;
    case 'kill':
        dispatch(new UniqueParcel('killed'));
        Queue::pop()->fire();
        break;
    case 'queue':
        dispatch(new SecretParcel('encrypted'));
        dispatch(new Parcel('delayed'))->delay(Story::HOUR);
        dispatch(tap(new Parcel('first link'), fn (Parcel $job) => $job->messageGroup = 'a'))
            ->chain([new Parcel('second link')]);
        dispatch(new UniqueParcel('unique'));
        dispatch(new Reminder('reminder'));
        if (Story::has('0.3')) {
            dispatch(new ClusterParcel('unique in pogod'));
            dispatch(new Parcel('deleted'))->onQueue('late');
            Artisan::call('queue:work --once --queue=late');
        }
        Bus::batch([new Parcel('batched'), new Parcel('batched')])->then(new Parcel('after the batch'))->dispatch();
        file_put_contents('saved-at', time());
        break;
    case 'row':
        DB::transaction(fn () => Bus::dispatch(new Parcel("$argv[2] row")));
        break;
    case 'standbys':
        foreach (['commit', 'rollBack', 'kill'] as $end) {
            DB::beginTransaction();
            dispatch(new UniqueParcel("unique at $end"));
            dispatch(new UniqueParcel("unique at $end"))->beforeCommit();
            dispatch(new UniqueParcel("unique at $end"))->beforeCommit();
            $end === 'kill' ? posix_kill(getmypid(), 9) : DB::$end();
        }
        break;
    case 'finish':
        Artisan::call('queue:retry all');
        if (Story::has('0.3')) {
            ['bytes' => $bytes, 'parcel' => $parcel] = Cache::store('pogod')->get('value');
            $isFreed = Cache::store('pogod')->restoreLock('lock', 'owner')->release();
            Story::noteValue($parcel->name, [bin2hex($bytes), Cache::store('pogod')->increment('count'), $isFreed]);
        }
        if (Story::has('0.4')) {
            (new SecretPurchase('waits'))->signal('late', ['late' => true]);
            Artisan::call('pogod:outbox --sweep');
        }
        [$handle, $skipped] = unserialize(file_get_contents('handles'));
        $handle && Story::noteValue('result', Pogod::job($handle)->result);
        $skipped && Story::noteValue('skipped', Pogod::job($skipped)->state);
        break;
    case 'unique-again':
        dispatch(new UniqueParcel('unique'));
        dispatch(new UniqueParcel('killed'));
        dispatch(new Reminder('reminder'));
        Story::has('0.3') && dispatch(new ClusterParcel('unique in pogod'));
        break;
}
