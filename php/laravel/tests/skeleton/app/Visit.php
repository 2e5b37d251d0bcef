<?php

declare(strict_types=1);

namespace App;

use Illuminate\Auth\GenericUser;
use Illuminate\Contracts\Auth\Guard;
use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Support\Facades\Auth;
use Illuminate\Support\Facades\DB;

/** A job that notes who is logged in, and then logs a user in. */
final class Visit implements ShouldQueue
{
    public function handle(): void
    {
        config([
            'session' => ['driver' => 'array', 'lifetime' => 1, 'cookie' => 'session']
                + ['path' => '/', 'domain' => null, 'secure' => false],
            'hashing' => ['driver' => 'bcrypt'],
            'auth.defaults.guard' => 'web',
            'auth.guards.web' => ['driver' => 'session', 'provider' => 'users'],
            'auth.providers.users' => ['driver' => 'database', 'table' => 'users'],
        ]);
        DB::statement('create table if not exists users as select 7 as id');

        Ledger::add('users', json_encode([Auth::id(), app(Guard::class)->id()]));
        Auth::login(new GenericUser(['id' => 7, 'password' => '']));
    }
}
