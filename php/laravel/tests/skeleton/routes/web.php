<?php

use Illuminate\Support\Facades\Route;

Route::get('/', function () {
    dispatch(new App\Step(PHP_SAPI));

    return 'queued';
});
