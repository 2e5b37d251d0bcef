<?php

declare(strict_types=1);

use Illuminate\Auth\GenericUser;
use Illuminate\Cookie\Middleware\AddQueuedCookiesToResponse;
use Illuminate\Cookie\Middleware\EncryptCookies;
use Illuminate\Foundation\Support\Providers\RouteServiceProvider;
use Illuminate\Http\Request;
use Illuminate\Session\Middleware\StartSession;
use Illuminate\Support\Facades\Auth;
use Illuminate\Support\Facades\Gate;
use Illuminate\Support\Facades\Route;

// A test's own settings. Reading them anew spares it a reload.
if (is_file(storage_path('settings.json'))) {
    config(json_decode(file_get_contents(storage_path('settings.json')), true));
    app()->instance('env', config('app.env'));
}

app()->register(RouteServiceProvider::class); // it loads what route:cache has written

// This group does not check CSRF tokens.
$web = [EncryptCookies::class, AddQueuedCookiesToResponse::class, StartSession::class];
Route::middlewareGroup('web', [...$web, ...config('site.middleware', [])]);

Auth::viaRequest('site', fn (Request $request): ?GenericUser => $request->hasSession() && session('user')
    ? new GenericUser(['id' => 7, 'email' => session('user')])
    : null);

foreach (config('site.gates', []) as $gate => $users) {
    Gate::define($gate, fn (GenericUser $user): bool => in_array($user->email, $users, true));
}

Route::middleware('web')->group(function (): void {
    Route::get('/sign-in/{user}', function (string $user): string {
        session(['user' => $user]);

        return 'signed in';
    });
    Route::get('/save', fn (): string => (string) session()->flash('status', 'Saved'));
    Route::get('/saved', fn (): string => session('status') . ' at ' . basename((string) session()->previousUrl()));
});
