<?php

declare(strict_types=1);

namespace App;

use App\Models\User;
use Illuminate\Auth\Middleware\Authenticate;
use Illuminate\Auth\Middleware\Authorize;
use Illuminate\Cookie\Middleware\EncryptCookies;
use Illuminate\Foundation\Http\Middleware\VerifyCsrfToken;
use Illuminate\Routing\Middleware\SubstituteBindings;
use Illuminate\Session\Middleware\StartSession;
use Illuminate\Support\Facades\Auth;
use Illuminate\Support\Facades\Route;
use Illuminate\Support\ServiceProvider;

/** The middleware of a new Laravel application, and a login without a password. */
final class Provider extends ServiceProvider
{
    public function boot(): void
    {
        $web = [EncryptCookies::class, StartSession::class, VerifyCsrfToken::class, SubstituteBindings::class];
        Route::middlewareGroup('web', $web);
        Route::aliasMiddleware('auth', Authenticate::class);
        Route::aliasMiddleware('can', Authorize::class);

        Route::middleware('web')->get('/login/{user}', static fn (User $user) => Auth::login($user));
        Route::middleware('web')->group(base_path('routes/web.php'));
    }
}
