<?php
// Makes $app and $kernel of Laravel (Debian's php-laravel-framework): its usual providers, a route
// with encrypted cookies and a session, and a view of 50 rows.
use Illuminate\Contracts\Debug\ExceptionHandler;
use Illuminate\Foundation;
use Illuminate\Http\Request;

require 'Illuminate/autoload.php';

$_ENV['APP_CONFIG_CACHE'] = __DIR__ . '/config.php';
$_ENV['APP_SERVICES_CACHE'] = sys_get_temp_dir() . '/services.php';
$_ENV['APP_PACKAGES_CACHE'] = sys_get_temp_dir() . '/packages.php';

$app = new Foundation\Application(__DIR__);
$app->singleton(ExceptionHandler::class, Foundation\Exceptions\Handler::class);
$kernel = $app->make(Foundation\Http\Kernel::class)
    ->pushMiddleware(Foundation\Http\Middleware\ValidatePostSize::class)
    ->pushMiddleware(Foundation\Http\Middleware\TrimStrings::class)
    ->pushMiddleware(Foundation\Http\Middleware\ConvertEmptyStringsToNull::class);

$app['router']->get('/', fn (Request $request) => view('rows', ['name' => $request->query('name')]))->middleware([
    Illuminate\Cookie\Middleware\EncryptCookies::class,
    Illuminate\Cookie\Middleware\AddQueuedCookiesToResponse::class,
    Illuminate\Session\Middleware\StartSession::class,
    Illuminate\View\Middleware\ShareErrorsFromSession::class,
    Foundation\Http\Middleware\VerifyCsrfToken::class,
    Illuminate\Routing\Middleware\SubstituteBindings::class,
]);
