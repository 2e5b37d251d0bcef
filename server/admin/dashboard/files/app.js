var Ie,Ec,R$,ro,ca,Nr,Ac,Mr,Rc,fa,ua,L$,Vs=Symbol.for("pv"),Er={},Ar=[],q$=/^m(i|n|o|s|text|space)$/,Lc=Array.isArray,da=Ar.slice,To=Object.assign;function So(e){e&&e.parentNode&&e.remove()}function qc(e,t,n){
var o,s,r,a={},i=arguments.length;for(r in t)r=="key"?o=t[r]:r=="ref"&&typeof e!="function"?s=t[r]:a[r]=t[r];return i>2&&(a.children=i>3?da.call(arguments,2):n),zs(e,a,o,s,null)}function zs(e,t,n,o,s){var r={type:e,props:t,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:Vs,__v:s||++Ec,__i:-1,__u:0};return!s&&Ie.vnode&&Ie.vnode(r),r}function Rr(e){return e.children}function Pr(e,t){this.props=e,this.context=t,this.__g=0}function Oo(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&n.__e)return n.__e;if(typeof e.type!=
"function"||e.props.__P)return null}return e.__&&Oo(e.__,e.__i+1)}function Cc(e){(8&e.__g||(e.__g|=8,ro.push(e),Nr++))&&ca==Ie.debounceRendering||((ca=Ie.debounceRendering)||queueMicrotask)(Fc)}function Fc(){
try{for(var e,t,n,o,s,r,a,i=1;ro.length;)if(Ie.__k&&Ie.__k(),ro.length>i&&ro.sort(Ac),e=ro.shift(),i=ro.length,e&&8&e.__g&&(s=e.__P)&&(o=(t=e.__v).__e,r=[],a=[],(n=To({constructor:Vs},t)).__v=t.__v+1,
Ie.vnode&&Ie.vnode(n),pa(s,n,t,e.__n,s.namespaceURI,32&t.__u?[o]:null,r,o||Oo(t),32&t.__u,a),n.__v=t.__v,n.__.__k[n.__i]=n,Bc(r,n,a),t.__=t.__e=null,n.__e!=o))for(;(n=n.__)&&n.__c&&!n.props.__P;)n.__e=
null,n.__k.some(function(c){return c&&(n.__e=c.__e)})}finally{(Nr=ro.length)&&(ca||queueMicrotask)(Fc)}}function Dc(e,t,n,o,s,r,a,i,c,f,d){var m,h,$,w,y,k,O,x=o.__k||Ar;for(Lc(t)||(t=[t]),c=F$(n,t,x,c,
k=t.length),m=0;m<k;m++)($=n.__k[m])!=null&&(h=~$.__i&&x[$.__i]||Er,$.__i=m,O=pa(e,$,h,s,r,a,i,c,f,d),w=$.__e,(h.ref!=$.ref||8&h.__u)&&(h.ref&&ma(h.ref,null,$,h),$.ref&&d.push($.ref,$.__c||w,$)),y=y||
w,!(4&$.__u)||$.__v&&c&&c==h.__e&&typeof $.type=="function"?typeof $.type=="function"&&O!==void 0?c=O:w&&(c=w.nextSibling):c=Ic($,c,e,!h.__v),h.__&&(h.__=h.__e=null),$.__u&=-21);return n.__e=y,c}function F$(e,t,n,o,s){
var r,a,i,c,f,d,m,h,$,w=n.length,y=w,k=0,O=0,x=e.__k=Array(s);for(r=0;r<s;r++)(a=t[r])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a!="object"||a.constructor===String?a=x[r]=zs(null,a):Lc(
a)?a=x[r]=zs(Rr,{children:a}):a.constructor===Vs&&a.__b?a=x[r]=zs(a.type,a.props,a.key,a.ref,a.__v):x[r]=a,c=r+k,a.__=e,a.__b=e.__b+1,i=null,~(f=a.__i=D$(a,n,c,y))&&(y--,(i=n[f])&&(i.__u|=2)),i&&i.__v?
(a.__u|=16,f==c-1?k--:f==c+1?k++:f!=c&&(f>c?k--:k++,O=1)):(~f||(s>w?k--:s<w&&k++),typeof a.type!="function"&&(a.__u|=4))):x[r]=null;if(O){for(d=[],m=[],r=0;r<s;r++)if((a=x[r])&&16&a.__u){for(k=0,h=d.length;k<
h;)d[$=k+h>>1]<a.__i?k=$+1:h=$;d[k]=a.__i,m[r]=k+1}for(k=d.length;r--;)m[r]&&(m[r]==k?k--:x[r].__u|=4)}if(y)for(r=0;r<w;r++)!(i=n[r])||2&i.__u||(i.__e==o&&(o=Oo(i)),$a(i,i));return o}function Ic(e,t,n,o){
var s,r,a,i,c;if(typeof e.type=="function"){if(e.props.__P)return t;if(s=e.__k)for(r=0;r<s.length;r++)(a=s[r])&&(a.__=e,t=Ic(a,t,n,!1));return t}for(t&&!t.parentNode&&(t=Oo(e))&&!t.parentNode&&(t=null),
i=e.__e,c=t;c&&c.nodeType==8;)c=c.nextSibling;for(i!=c&&(!o&&n.moveBefore&&i.parentNode?n.moveBefore(i,t):n.insertBefore(i,t||null)),t=i;(t=t&&t.nextSibling)&&t.nodeType==8&&!t.data.startsWith("$s");)
;return t}function D$(e,t,n,o){var s,r=e.key,a=e.type,i=t[n],c=i&&!(2&i.__u);if(i===null&&r==null||c&&r==i.key&&a==i.type)return n;if(o>(c?1:0)){for(s=n-1;s>=0;s--)if((i=t[s])&&!(2&i.__u)&&r==i.key&&a==i.type)return s;
for(s=n+1;s<t.length;s++)if((i=t[s])&&!(2&i.__u)&&r==i.key&&a==i.type)return s}return-1}function Nc(e,t,n){n==null&&(n=""),t[0]=="-"?e.setProperty(t,n):e[t]=n}function Or(e,t,n,o,s){var r,a;if(t=="sty\
le")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.cssText=o=""),o)for(t in o)n&&t in n||Nc(e.style,t);if(n)for(t in n)o&&n[t]===o[t]||Nc(e.style,t,n[t])}else if(t[0]=="o"&&
t[1]=="n")typeof n!="function"&&(n=null),(e.__e||(e.__e={}))[t]=n,n&&typeof o=="function"||(a=ua[t]||(ua[t]=I$(t)),(e.__a||(e.__a={}))[t]=fa,r=t!=(t=t.replace(Rc,"$1")),(t=t.slice(2))[0]<"a"&&(t=t.toLowerCase()),
n?e.addEventListener(t,a,r):e.removeEventListener(t,a,r));else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="href"&&t!="l\
ist"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?
e.removeAttribute(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function I$(e){return function(t){var n=this.__e;if(n){if(n=n[e],t[Mr]==null)t[Mr]=fa++;else if(t[Mr]<this.__a[e])return;return n(Ie.event?
Ie.event(t):t)}}}function pa(e,t,n,o,s,r,a,i,c,f){var d,m,h,$,w,y,k,O,x,C,S,V,q,ce,Y,me,Z,R,X=t.type;if(t.constructor!==Vs)return null;128&n.__u&&(c=32&n.__u,d=n.__c.__z)&&(t.__u|=c,m=r=[],d.nodeType==
8?i=Cr(d,r):r.push(d),i=r[0]||i),(d=Ie.__b)&&d(t);e:if(typeof X=="function"){h=a.length;try{if(O=t.props,x=(d=X.prototype)&&d.render,C=(d=X.contextType)&&o[d.__c],S=d?C?C.props.value:d.__:o,($=n.__c)?
(t.__c=$,2&$.__g&&($.__g|=1)):(x?t.__c=$=new X(O,S):(t.__c=$=new Pr(O,S),$.constructor=X,$.render=B$),C&&C.sub($),$.state||($.state={}),$.__n=o,$.__g|=8,$.__h=[],$.__k=[]),x&&($.__s||($.__s=$.state),X.
getDerivedStateFromProps&&($.__s==$.state&&($.__s=To({},$.__s)),To($.__s,X.getDerivedStateFromProps(O,$.__s)))),w=$.props,y=$.state,$.__v=t,n.__c){if(O!==w&&x&&!X.getDerivedStateFromProps&&$.componentWillReceiveProps&&
$.componentWillReceiveProps(O,S),t.__v==n.__v&&!(8&$.__g)||!(4&$.__g)&&$.shouldComponentUpdate&&$.shouldComponentUpdate(O,$.__s,S)===!1){t.__v!=n.__v&&($.props=O,$.state=$.__s,$.__g&=-9),t.__e=n.__e,t.
__k=n.__k,t.__k.some(function(D){D&&(D.__=t)}),Ar.push.apply($.__h,$.__k),$.__k=[],$.__h.length&&a.push($),i=Oo(n);break e}$.componentWillUpdate&&$.componentWillUpdate(O,$.__s,S),x&&$.componentDidUpdate&&
$.__h.push(function(){$.componentDidUpdate(w,y,k)})}else x&&!X.getDerivedStateFromProps&&$.componentWillMount&&$.componentWillMount(),x&&$.componentDidMount&&$.__h.push($.componentDidMount);$.context=
S,$.props=O,$.__P=e,$.__g&=-5,V=Ie.__r,q=x?1:25;do $.__g&=-9,V&&V(t),d=$.render($.props,$.state=$.__s,$.context);while(8&$.__g&&--q);x&&(Ar.push.apply($.__h,$.__k),$.__k=[]),$.state=$.__s,$.getChildContext&&
(o=To({},o,$.getChildContext())),x&&n.__c&&$.getSnapshotBeforeUpdate&&(k=$.getSnapshotBeforeUpdate(w,y)),ce=d&&d.type===Rr&&d.key==null?d.props.children:d,O.__P&&(d=i,s=(e=O.__P).namespaceURI,c=r=null,
n.props&&n.props.__P!=e&&(n.__k.some(function(D){D&&$a(D,D)}),n.__k=null),i=n.__k&&Oo(n,0)),i=Dc(e,ce,t,n,o,s,r,a,i,c,f),O.__P&&(t.__e=null,i=d),t.__u&=-161,m&&m.some(So),$.__h.length&&a.push($),1&$.__g&&
($.__g&=-4)}catch(D){if(a.length=h,t.__v=null,c||r)if(D&&D.then){if(t.__u|=128|c,r){for(~(Z=r.indexOf(i||void 0))||(Z=r.length);(R=r[Z-1])&&R.nodeType==8;)Z--;for(;Z<r.length;Z++)if(R=r[Z])if(r[Z]=null,
Y){if(R==me)break}else{if(R.nodeType!=8)break;R.data.startsWith("$s")&&(me=Cr(Y=R))}}if(!Y){for(;i&&i.nodeType==8&&i.nextSibling;)i=i.nextSibling;Y=i}(d=Cr(Y=t.__c.__z||(t.__c.__z=Y)))?(t.__e=Y,i=d):t.
__e=i,i=i&&i.nextSibling}else r&&r.some(So);else t.__e=n.__e;t.__k||(t.__k=n.__k||[]),t.__k.some(function(te){te&&(te.__=t)}),D&&D.then||Wc(t),(d=n.__c)&&d.__v!=t&&((t.__c=d).__v=t),Ie.__e(D,t,n)}}else
i=t.__e=W$(n.__e,t,n,o,s,r,a,c,f,e);return(d=Ie.diffed)&&d(t),i}function Cr(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith("$s"))
n++;else if(e.data.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function Wc(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(Wc))}function Bc(e,t,n){for(var o=0;o<n.length;)ma(n[o++],n[o++],n[o++]);Ie.
__c&&Ie.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(r){r.call(s)})}catch(r){Ie.__e(r,s.__v)}})}function W$(e,t,n,o,s,r,a,i,c,f){var d,m,h,$,w,y,k,O,x=n.props||Er,C=t.props,S=t.type;
if(S=="svg"?s="http://www.w3.org/2000/svg":S=="math"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://www.w3.org/1999/xhtml"),r){for(d=0;d<r.length;d++)if((w=r[d])&&(S?w.localName==S:w.nodeType==3)){
e=w,r[d]=null;break}}if(!e){if(O=f.ownerDocument||document,!S)return O.createTextNode(C);e=O.createElementNS(s,S,C.is?C:f),i&&(Ie.__m&&Ie.__m(t,r),i=!1),r=null}if(S){if(f=S=="template"&&e.content||e,r=
S=="textarea"&&C.defaultValue!=null?null:r&&da.call(f.childNodes),!i&&r)for(x={},d=0;d<e.attributes.length;d++)x[(w=e.attributes[d]).name]=w.value;for(d in x)w=x[d],d=="dangerouslySetInnerHTML"?h=w:d==
"children"||d in C||d=="value"&&"defaultValue"in C||d=="checked"&&"defaultChecked"in C||Or(e,d,null,w,s);for(d in C)w=C[d],d=="children"?$=w:d=="dangerouslySetInnerHTML"?m=w:d=="value"?y=w:d=="checked"?
k=w:i&&typeof w!="function"||x[d]===w||Or(e,d,w,x[d],s);m?(i||h&&(m.__html==h.__html||m.__html==e.innerHTML)||(e.innerHTML=m.__html),t.__k=[]):(h&&(e.textContent=""),(S=="foreignObject"||s=="http://ww\
w.w3.org/1998/Math/MathML"&&q$.test(S))&&(s="http://www.w3.org/1999/xhtml"),Dc(f,$,t,n,o,s,r,a,r?r[0]:n.__k&&Oo(n,0),i,c),r&&r.some(So)),i&&S!="textarea"||(d="value",S=="progress"&&y==null?e.removeAttribute(
d):y==null||y===e[d]&&(S!="progress"||y)||Or(e,d,y,x[d],s),d="checked",k!=null&&k!=e[d]&&Or(e,d,k,x[d],s))}else x===C||i&&e.data==C||(e.data=C);return e}function ma(e,t,n,o){try{typeof e=="function"?t?
t.__x=e(t)||1:o&&(o=o.__c||o.__e)&&(t=o.__x)&&(o.__x=null,typeof t=="function"?t():e(null)):e.current=t}catch(s){Ie.__e(s,n)}}function $a(e,t,n){var o,s,r,a;if(Ie.unmount&&Ie.unmount(e),!(o=e.ref)||o.
current&&o.current!=e.__e||ma(o,null,t,e),o=e.__c){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(i){Ie.__e(i,t)}o.__P=o.__n=null}if(o=e.__k)for(a=0;a<o.length;a++)o[a]&&$a(o[a],t,typeof e.
type!="function"||n&&!e.props.__P);n||((o=e.__c)&&(o=o.__z)&&(s=Cr(o,r=[]))&&(o==e.__e&&r.some(So),So(s),So(o)),So(e.__e)),e.__e=e.__c=e.__=null}function B$(e,t,n){return this.constructor(e,n)}function Hc(e,t){
var n,o,s,r;Ie.__&&Ie.__(e,t),t.nodeType==9&&(t=t.documentElement),o=(n=e&&32&e.__u)?null:t.__k,t.__k=zs(Rr,{children:[e]}),s=[],r=[],pa(t,t.__k,o||Er,Er,t.namespaceURI,o?null:t.firstChild?da.call(t.childNodes):
null,s,o?o.__e:t.firstChild,n,r),Bc(s,t.__k,r),t.__k.props.children=null}Ie={__e:function(e,t,n,o){for(var s,r,a;t=t.__;)if((s=t.__c)&&(t=s.__v)&&!(1&s.__g)){s.__g|=4;try{if((a=(r=s.constructor)&&r.getDerivedStateFromError)&&s.setState(r.getDerivedStateFromError(e)),s.componentDidCatch&&
(s.componentDidCatch(e,o||{}),a=1),a&&8&s.__g)return void(s.__g|=2)}catch(i){e=i}}throw Nr=0,e}},Ec=0,R$=function(e){return e!=null&&e.constructor===Vs},Pr.prototype.setState=function(e,t){var n=this.
__s;n&&n!=this.state||(n=this.__s=To({},this.state)),typeof e=="function"&&(e=e(To({},n),this.props)),e&&(To(n,e),this.__v&&(t&&this.__k.push(t),Cc(this)))},Pr.prototype.forceUpdate=function(e){this.__v&&
(this.__g|=4,e&&this.__h.push(e),Cc(this))},Pr.prototype.render=Rr,ro=[],Nr=0,Ac=function(e,t){return e.__v.__b-t.__v.__b},Mr=Symbol(),Rc=/(PointerCapture)$|Capture$/i,fa=0,ua={},L$=0;var Kc,Dt,jc,ha=Object.is,Lr=0,Yc=[],qr=[],kt=Ie,zc=kt.__r,Vc=kt.diffed,Uc=kt.__c,Jc=kt.unmount;function Js(e){var t=Kc++;kt.__h&&kt.__h(Dt,t,Lr||e),Lr=0;var n=Dt.__H||(Dt.__H={__:[],__h:[]});return n.
__[t]||(n.__[t]={})}function j(e){return Lr=1,H$(eu,e)}function H$(e,t,n){var o,s=Js(2);return s.t=e,s.__c||(s.__=[n?n(t):eu(void 0,t),function(r){var a=(s.__N||s.__)[0],i=s.t(a,r);ha(a,i)||(s.__N=[i,
s.__[1]],s.__c.setState({}))}],s.__c=Dt,Dt.__f||(Dt.__f=!0,Dt.shouldComponentUpdate=(o=Dt.shouldComponentUpdate,function(r,a,i){var c=this.__H;if(!c)return!0;var f=!1,d=this.props!=r;if(c.__.some(function(h){
h.__N&&(f=!0,ha(h.__[0],h.__N[0])||(d=!0))}),o){var m=o.call(this,r,a,i);return f?m||d:m}return!f||d}))),s.__}function It(e,t){var n=Js(3);!kt.__s&&ba(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,Dt.__H.__h.push(
n))}function xe(e,t){var n=Js(4);!kt.__s&&ba(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,Dt.__h.push(n))}function ue(e){return Lr=5,Ve(function(){return{current:e}},[])}function Ve(e,t){var n=Js(7);return ba(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function Zc(e){var t=Js(10),n=j();return t.__=e,Dt.componentDidCatch||(Dt.componentDidCatch=function(o,s){t.__&&t.__(o,s),n[1](o)}),[n[0],function(){return n[1]()}]}function Xc(e){for(var t,n=[],o=function(){try{Us(t)}catch(s){e?kt.__e(s,{__:(t=t.__P)&&t.__v}):(t.__c=function(){throw s},n.push(t))}};t=qr.shift();)o();qr=n}function j$(){var e;do for(Xc(1);e=Yc.shift();){
var t=e.__H;if(e.__P&&t)try{t.__h.some(Us),t.__h.some(ga),t.__h=[]}catch(n){t.__h=[],kt.__e(n,e.__v)}}while(qr.length)}kt.__k=Xc,kt.__r=function(e){zc&&zc(e);var t=e.__c,n=t.__H;n&&(Dt==t?t.__h=[]:(n.
__h.some(Us),n.__h.some(ga)),n.__h=[],n.__.some(function(o){o.__N&&(o.__=o.__N),o.u=o.__N=void 0})),Dt=t,Kc=0},kt.diffed=function(e){Vc&&Vc(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&Qc(Yc.push(t)),t.
__H.__.some(function(n){n.u&&(n.__H=n.u)})),Dt=null},kt.__c=function(e,t){t.some(function(n){try{n.__h.some(Us),n.__h=n.__h.filter(function(o){return!o.__||ga(o)})}catch(o){n.__h=[function(){throw o}]}}),
Uc&&Uc(e,t)},kt.unmount=function(e){Jc&&Jc(e);var t,n,o=e.__c;o&&o.__H&&(o.__H.__.some(function(s){try{if(s.__P&&s.__c){if(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}s.__P=n,Qc(
qr.push(s))}else Us(s)}catch(r){t=r}}),o.__H=void 0,t&&kt.__e(t,o.__v))};var Gc=typeof requestAnimationFrame=="function";function z$(e){var t=function(){clearTimeout(n),Gc&&cancelAnimationFrame(o),setTimeout(
e)},n=setTimeout(t,35),o=Gc&&requestAnimationFrame(t)}function Qc(e){e!=1&&jc==kt.requestAnimationFrame||((jc=kt.requestAnimationFrame)||z$)(j$)}function Us(e){var t=e.__c;typeof t=="function"&&(e.__c=
void 0,t())}function ga(e){e.__c=e.__()}function ba(e,t){return!e||e.length!=t.length||t.some(function(n,o){return!ha(n,e[o])})}function eu(e,t){return typeof t=="function"?t(e):t}var nu=new URL("../../api/v1/",import.meta.url),_a=`pogod ${nu.pathname}`,V$=1e4,Mo=new EventTarget,Ye={name:"",role:"",session:!1,tokens:!1},Hn=class extends Error{constructor(t,n,o=0){super(n),this.
status=t,this.count=o}};function rt(e){return e instanceof Hn?e:new Hn(0,String(e))}function Dr(){return Ye.role==="read"||We()}function We(){return Ye.role==="operate"||Ye.role==="admin"}function le(e,t){
let o=Object.entries(t).filter(([,s])=>s!==void 0&&s!=="").map(([s,r])=>`${s}=${encodeURIComponent(String(r))}`).join("&");return o?`${e}?${o}`:e}function oe(...e){return e.map(encodeURIComponent).join(
"/")}function Nn(e,t){let n=AbortSignal.timeout(V$);return wa("GET",e,{signal:t?AbortSignal.any([t,n]):n})}async function $e(e,t,n){let o={body:typeof n=="object"?JSON.stringify(n):n};try{return await wa(
e,t,o)}catch(s){if(rt(s).status!==419)throw s;return await ka(),wa(e,t,o)}}function lo(){Mo.dispatchEvent(new Event("change"))}async function wa(e,t,n){if(/\/\.\.?(?:[/?]|$)/.test(t))throw new Hn(400,
'A browser cannot ask for the names "." and "..".');let o=new Headers({Accept:"application/json"}),s=ya();s&&o.set("Authorization",`Bearer ${s}`),e==="GET"?U$(o):(o.set("Content-Type","application/jso\
n"),Ye.csrf_token&&o.set("X-CSRF-TOKEN",Ye.csrf_token));let r=e==="GET"?"":" The change may have been made: look before you try again.",a;try{a=await fetch(new URL(t,nu),{...n,method:e,headers:o})}catch{
throw new Hn(0,`The node does not answer.${r}`)}let i=await a.json().catch(()=>{});if(a.ok&&(i!==void 0||a.status===204))return i;[401,403].includes(a.status)&&t!=="session"&&Mo.dispatchEvent(new Event(
"refused"));let c=i?.message??`The answer (${a.status}) is not one of pogod's.`,f=r&&a.status>=500?`${String(c).replace(/\.$/,"")}.${r}`:c;throw new Hn(a.status,i?.detail??f,i?.count)}function U$(e){let t=`${tu(
16)}-${tu(8)}`;e.set("traceparent",`00-${t}-00`),e.set("sentry-trace",`${t}-0`)}function tu(e){return Array.from(crypto.getRandomValues(new Uint8Array(e)),t=>t.toString(16).padStart(2,"0")).join("")}var Fr="";
function ya(){try{return localStorage.getItem(_a)??Fr}catch{return Fr}}function va(e){Fr="";try{e?localStorage.setItem(_a,e):localStorage.removeItem(_a)}catch{Fr=e}}async function ka(){let e=ya();try{
Ye=await Nn("session")}catch(t){if(rt(t).status!==401||!e)throw t;ya()===e&&va(""),Ye=await Nn("session")}return Ye}async function ou(e){let t=await $e("POST","session",e);va(t.secret)}async function su(){
try{await $e("DELETE","session")}finally{va("")}}function E(e,t={}){return le(`#/${e}`,t)}function Be({queue:e,id:t}){return E("job",{queue:e,id:t})}function xa(){let[,e="",t=""]=/^#\/([^?]*)\??(.*)$/.exec(location.hash)??[];return{view:e,params:Object.
fromEntries(new URLSearchParams(t))}}function ye(e){let{view:t,params:n}=xa();return E(t,{...n,...e})}function ao(e){location.hash=e}function Po(e){location.replace(e)}function ru(){let[e,t]=j(xa);return It(
()=>{let n=()=>t(xa());return addEventListener("hashchange",n),n(),()=>removeEventListener("hashchange",n)},[]),e}function Gs(e){let t;return()=>t??=e()}var J$=Gs(()=>new Intl.NumberFormat("en")),G$=Gs(()=>new Intl.NumberFormat("en",{notation:"compact",maximumSignificantDigits:3})),lu=Gs(()=>new Intl.DateTimeFormat(
"en-GB",{day:"numeric",month:"short",hour:"2-digit",minute:"2-digit",second:"2-digit",timeZoneName:"short"})),Q$=Gs(()=>new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit"})),K$=Gs(()=>new Intl.
DateTimeFormat("en-GB",{weekday:"short",day:"numeric"})),de="\u2013",M=e=>J$().format(e),jn=e=>G$().format(e);function nt(e){return e===null?de:e>0&&e<.01?"<0.01":e>=100?M(Math.round(e)):String(Number(
e.toFixed(e>=10?1:2)))}function W(e,t,n=`${t}s`){return`${M(e)} ${e===1?t:n}`}function Yt(e){let t=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4);return`${nt(e/1024**t)} ${["B","KiB","MiB","GiB",
"TiB"][t]}`}function Co(e){return e>0&&e<.01?"<1%":`${Math.floor(e*100+1e-9)}%`}function ae(e){return e===null?de:e<.001?"<1 ms":e<.9995?`${nt(Math.round(e*1e4)/10)} ms`:e<59.95?`${nt(Math.round(e*10)/
10)} s`:Oe(Math.round(e))}function Oe(e){let t=Math.max(Math.floor(e),0),n=(o,s,r,a)=>{let i=Math.floor(t%o/r);return`${Math.floor(t/o)} ${s}${i&&t<10*o?` ${i} ${a}`:""}`};return t<60?`${t} s`:t<3600?
n(60,"min",1,"s"):t<86400?n(3600,"h",60,"min"):n(86400,"d",3600,"h")}var Sa=0;function au(e){let t=Date.parse(e)-Date.now();Math.abs(t-Sa)>3e3&&(Sa=t)}var lt=()=>(Date.now()+Sa)/1e3,N=e=>Date.parse(e)/
1e3,at=e=>Oe(lt()-N(e));function zn(e){let t=lt()-N(e);return Math.abs(t)<1?t>0?"just now":"now":t>0?`${Oe(t).split(" ",2).join(" ")} ago`:`in ${Oe(t>-60?-t:Math.floor(-t/60)*60)}`}var Ir=()=>lu().formatToParts().
find(({type:e})=>e==="timeZoneName")?.value??"",Se=e=>lu().format(e*1e3),Qs=e=>Q$().format(e*1e3),iu=e=>K$().format(e*1e3);function Me(e){let t=/^(?!pogo)[a-z]+[ ,]/.test(e)?e[0].toUpperCase()+e.slice(
1):e;return/[.!?]$/.test(t)||!t?t:`${t}.`}function En(e){return e.split(`
`,1)[0].replace(/^Laravel: /,"").replace(/ in \/\S*\/(?=[^/\s]+:(?:\d+|‹…›)$)/," in ")}function cs(e){return En(e).replace(/^(?:\w+\\)+(?=\w+(?:: | in |$))/,"")}var xt={ready:"Ready",delayed:"De\
layed",reserved:"Running",failed:"Failed",completed:"Completed"};var Y$=1e4,Z$=350,Ta=!1,Oa=0,Ks=()=>history.state??{};function Wr(e){history.replaceState({...Ks(),...e},"")}function cu(e,t){let n=ue(null),o=ue(t);return xe(()=>(o.current!==t&&(n.current?.contains(
document.activeElement)||n.current?.focus({preventScroll:!0}),scrollTo(0,0)),o.current=t,Ks().top===void 0?void 0:X$(Ks())),[e]),n}function X$({top:e=0,link:t}){let n=new AbortController,o=new ResizeObserver(
a),s=setTimeout(r,Y$);function r(){Ta=!1,clearTimeout(s),o.disconnect(),n.abort()}function a(){scrollTo(0,e);let c=[...document.querySelector("main")?.getElementsByTagName("a")??[]].find(({hash:f})=>f===
t);c?.focus({preventScroll:!0}),scrollY>=e-1&&(c||!t)&&r()}Ta=!0;for(let i of["wheel","pointerdown","keydown"])addEventListener(i,r,{signal:n.signal,passive:!0});return o.observe(document.body),r}function eh({
target:e}){let t=e instanceof Element?e.closest("a"):null;t&&Wr({top:scrollY,link:t.closest("main")?t.hash:void 0})}function th(){clearTimeout(Oa),Ta||(Oa=setTimeout(()=>Wr({top:scrollY,link:void 0}),
Z$))}history.scrollRestoration="manual";addEventListener("click",eh);addEventListener("scroll",th,{passive:!0});addEventListener("popstate",()=>clearTimeout(Oa));var ge=2e3,Te=5e3,Ue=15e3;function Ma(e,t){let n=new AbortController,o=0;async function s(i){clearTimeout(o),n.abort();let{signal:c}=n=new AbortController;(i||!document.hidden)&&await e(c,i),c.aborted||
(o=setTimeout(s,t,!1))}let r=()=>s(!0),a=()=>document.hidden||s(!1);return Mo.addEventListener("change",r),document.addEventListener("visibilitychange",a),s(!0),()=>{clearTimeout(o),n.abort(),Mo.removeEventListener(
"change",r),document.removeEventListener("visibilitychange",a)}}var nh=0;function Pa(e){xe(()=>{let t=n=>document.querySelector("main")?.setAttribute("aria-busy",String((nh+=n)>0));return t(Number(e)),
()=>t(-Number(e))},[e])}function B(e,t){let[n,o]=j({});return Pa(e!==""&&n.path!==e),xe(()=>{if(e)return Ma(async s=>{try{let r=await Nn(e,s);s.aborted||o({path:e,data:r})}catch(r){if(s.aborted)return;
let a=rt(r);o(i=>({path:e,data:i.path===e?i.data:void 0,problem:a}))}},t)},[e,t]),e?n:{}}function uu(){let[,e]=j(0);xe(()=>{let t=setInterval(()=>document.hidden||e(n=>n+1),1e3);return()=>clearInterval(
t)},[])}function us(e){return e?matchMedia("(hover: hover)").matches&&e.matches(":hover")||!!e.querySelector(":focus-visible"):!1}var du=function(e,t,n,o){var s;t[0]=0;for(var r=1;r<t.length;r++){var a=t[r++],i=t[r]?(t[0]|=a?1:2,n[t[r++]]):t[++r];a===3?o[0]=i:a===4?o[1]=Object.assign(o[1]||{},i):a===5?(o[1]=o[1]||{})[t[++r]]=i:a===
6?o[1][t[++r]]+=i+"":a?(s=e.apply(i,du(e,i,n,["",null])),o.push(s),i[0]?t[0]|=2:(t[r-2]=0,t[r]=s)):o.push(i)}return o},fu=new Map;function pu(e){var t=fu.get(this);return t||(t=new Map,fu.set(this,t)),
(t=du(this,t.get(e)||(t.set(e,t=(function(n){for(var o,s,r=1,a="",i="",c=[0],f=function(h){r===1&&(h||(a=a.replace(/^\s*\n\s*|\s*\n\s*$/g,"")))?c.push(0,h,a):r===3&&(h||a)?(c.push(3,h,a),r=2):r===2&&a===
"..."&&h?c.push(4,h,0):r===2&&a&&!h?c.push(5,0,!0,a):r>=5&&((a||!h&&r===5)&&(c.push(r,0,a,s),r=6),h&&(c.push(r,h,0,s),r=6)),a=""},d=0;d<n.length;d++){d&&(r===1&&f(),f(d));for(var m=0;m<n[d].length;m++)
o=n[d][m],r===1?o==="<"?(f(),c=[c],r=3):a+=o:r===4?a==="--"&&o===">"?(r=1,a=""):a=o+a[0]:i?o===i?i="":a+=o:o==='"'||o==="'"?i=o:o===">"?(f(),r=1):r&&(o==="="?(r=5,s=a,a=""):o==="/"&&(r<5||n[d][m+1]===
">")?(f(),r===3&&(c=c[0]),r=c,(c=c[0]).push(2,0,r),r=0):o===" "||o==="	"||o===`
`||o==="\r"?(f(),r=2):a+=o),r===3&&a==="!--"&&(r=4,c=c[0])}return f(),c})(e)),t),arguments,[])).length>1?t:t[0]}var l=pu.bind(qc);var oh={overview:"M1.5 8.5h3l2-5.5 3 10 2-4.5h3",pages:"M2 3h12v10H2zM2 6h12M4.25 4.5h.01",queues:"M2.5 4h11M2.5 8h8M2.5 12h5",jobs:"M2.5 3.5h11v9h-11zM5.5 8l2 2 3-4",names:"M2.5 2.5h5l6 6-5 5-6-6zM5.\
5 5.5h.01",batches:"M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3",schedules:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3l2 1.5",locks:"M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 015 0v2M8 9.75v1",workers:"M4 4h8v8H4zM\
6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5",channels:"M8 8h.01M5.5 5.5a3.5 3.5 0 000 5M10.5 5.5a3.5 3.5 0 010 5M3.4 3.4a6.5 6.5 0 000 9.2M12.6 3.4a6.5 6.5 0 01\
0 9.2",cluster:"M2.5 2.5h11v4.5h-11zM2.5 9h11v4.5h-11zM5 4.75h.01M5 11.25h.01",good:"M8 2a6 6 0 100 12A6 6 0 008 2zM5.5 8.2l1.8 1.8 3.2-3.8",warn:"M8 2.2l6.3 11H1.7zM8 6.5v3M8 11.4h.01",bad:"M8 2a6 6 \
0 100 12A6 6 0 008 2zM8 5v3.5M8 10.8h.01",calm:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 7.5V11M8 5.2h.01",close:"M4.5 4.5l7 7M11.5 4.5l-7 7",delete:"M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.5 9h6l.5-9",theme:"M8 2a\
6 6 0 100 12A6 6 0 008 2zM8 2v12M8 6l3-3M8 9.5l5-5M8 13l5.8-5.8"};function zt({name:e}){return l`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${oh[e]} /></svg>`}var Br=()=>{},mu=()=>{};function Vn(e){mu({content:e})}function io(e){Br(e)}function $u(){let[e,t]=j(void 0),[n,o]=j(void 0),s=ue(null);[Br,mu]=[t,o],It(()=>{let i=e&&!e.bad?setTimeout(t,8e3,void 0):0;
return()=>clearTimeout(i)},[e]);let r=()=>s.current?.close();return xe(()=>(n&&s.current?.showModal(),addEventListener("hashchange",r),()=>removeEventListener("hashchange",r)),[n]),l`<dialog ref=${s} aria-labelledby="question" onClose=${()=>s.
current?.open||o(void 0)}>${n?.content(r)}</dialog>
		<div class="messages" role="status">
			${e&&l`<div class="message ${e.bad?"bad":""}">
				<${zt} name=${e.bad?"bad":"good"} />
				<span>${e.text} ${e.href&&l`<a href=${e.href}>Show the job</a>`}</span>
				<button class="plain" aria-label="Dismiss" onClick=${()=>t(void 0)}>
					<${zt} name="close" />
				</button>
			</div>`}
		</div>`}function Je({verb:e,of:t,act:n,ask:o,style:s,children:r}){let[a,i]=j(!1);if(!We())return null;async function c(){if(!a){i(!0);try{Br(await n())}catch(d){Br({text:Me(rt(d).message),bad:!0})}i(
!1),lo()}}let f=d=>l`<h2 id="question">${o?.[0]}</h2>
		<p>${o?.[1]}</p>
		<div class="actions">
			<button onClick=${d}>${o?.[2]??"Keep it"}</button>
			<button class=${s==="primary"?s:"danger"} onClick=${()=>(d(),c())}>${e}</button>
		</div>`;return l`<button class=${s} aria-label=${t&&`${e} ${t}`} title=${r?e:void 0}
			aria-disabled=${a} onClick=${o?()=>Vn(f):c}>
		${r??e}
	</button>`}function Ys({kind:e,name:t,paused:n,style:o}){return l`<${Je} verb=${n?"Resume":"Pause"} of=${t} act=${async()=>(await $e("POST",oe(e,t,n?"resume":"pause")),{text:n?`Resumed ${t}.`:`Paused\
 ${t}. What runs now will finish.`})} style=${o} />`}function be({title:e,above:t,badge:n,children:o}){return It(()=>{document.title=`${e} \xB7 ${Ye.application?.name??"pogod"}`},[e]),l`<header class="heading">
		<div class="title">
			${t&&l`<a class="above" href=${t[1]}>${t[0]}</a>`}
			<div><h1><bdi>${e}</bdi></h1>${n}</div>
		</div>
		<div class="actions">${o}</div>
	</header>`}function L({title:e,aside:t,children:n}){return l`<section class="card">
		${e&&l`<header><h2>${e}</h2><div class="aside">${t}</div></header>`} ${n}
	</section>`}function Ne({label:e,value:t,note:n,href:o,tone:s}){return l`<${o?"a":"div"} class="figure" href=${o}>
		<span class="label">${e}</span>
		<span class="value ${s??""}">${t}</span>
		<span class="note">${n}</span>
	<//>`}function fe({tone:e="calm",children:t}){return l`<span class="badge ${e}">${t}</span>`}function se({title:e,children:t}){return l`<div class="empty"><strong>${e}</strong><p>${t}</p></div>`}function U({
tone:e,children:t}){return l`<div class="callout ${e}"><${zt} name=${e} /><div>${t}</div></div>`}function ne({of:e}){return e.problem?l`<${U} tone="bad">${Me(e.problem.message)}<//>`:l`<div class="loading"></div>`}
function ie({at:e}){return e?l`<time datetime=${e} title=${Se(N(e))}>${zn(e)}</time>`:de}function ot({name:e}){let t=/^[\w\\]+$/.test(e)?e.lastIndexOf("\\")+1:0;return l`<bdi><span class="namespace">${e.
slice(0,t)}</span>${e.slice(t)}</bdi>`}function hu({tags:e}){return e.map(t=>l`<a class="tag" href=${E("jobs",{tag:t})}>${t}</a>`)}function bn({n:e,href:t,label:n,tone:o}){return e===0?l`<span class="faint">0</span>`:
l`<a class="count ${o??""}" href=${t} aria-label="${M(e)} ${n}">${M(e)}</a>`}function Zt({rows:e}){let t=e.filter(([,n])=>n||n===0);return l`<dl class="facts">${t.map(([n,o])=>l`<dt>${n}</dt><dd>${o}</dd>`)}</dl>`}
function No({label:e,children:t}){return l`<pre tabindex="0" role="group" aria-label=${e}>${t}</pre>`}function An({label:e,options:t,param:n,value:o}){return l`<div class="choice" role="group" aria-label=${e}>
		${t.map(([s,r])=>l`
			<a href=${ye({[n]:s,from:""})} aria-current=${s===o}>${r}</a>
		`)}
	</div>`}function St({label:e,param:t="match",page:n="from",value:o=""}){let[s,r]=j(o),a=ue(0);It(()=>r(c=>c.trim()===o?c:o),[o]),xe(()=>()=>clearTimeout(a.current),[]);function i({currentTarget:{value:c}}){
r(c),clearTimeout(a.current);let f=Object.fromEntries([n].flat().map(d=>[d,""]));a.current=setTimeout(()=>Po(ye({[t]:c.trim(),...f})),150)}return l`<input type="search" aria-label=${e} placeholder=${e} value=${s} onInput=${i} />`}
function fs(e,t=""){return e.toLowerCase().includes(t.toLowerCase())}function Eo(e){try{return e(localStorage)??null}catch{return null}}var Na=new URL("icon.svg",import.meta.url).href,sh=new Map([["pages","pages"],["schedules","schedules"],["locks","locks"],["channels","websockets"]]);function gu({entry:e,overview:t,away:n,onSignOut:o}){
let s=ue(null);xe(()=>{let m=s.current?.querySelector("[aria-current]");s.current?.scrollTo((m?.offsetLeft??0)-100,0)},[e,!t]);let r=t?.troubled_tasks?.total??0,a=[["","Overview"],["pages","Pages",t?.
pages.failing,"failed lately"],["queues","Queues"],["jobs","Jobs",t?.jobs.failed,"failed"],["names","Job classes"],["batches","Batches"],["schedules","Schedules",t&&t.schedules.failing_total+r,"failin\
g"],["locks","Locks"],["workers","Workers"],["channels","Channels"],["cluster","Cluster",t?.nodes.down.length,"down"]],{application:i}=Ye,c=a.filter(([m,,h])=>m===e||h||rh(m,t)),f=Ye.name==="anyone"?t?.
node.mode:Ye.name,d=()=>su().then(o,o);return l`<nav class="navigation" aria-label="Views">
		<a class="brand" href=${E("")}>
			<img src=${Na} alt="" width="24" height="24" />
			<span>${i?.name??"pogod"}</span>
		</a>
		<ul ref=${s}>
			${c.map(([m,h,$,w])=>l`<li>
				<a href=${E(m)} aria-current=${m===e?"page":void 0}>
					<${zt} name=${m||"overview"} />
					${h}
					${!!$&&l`<span class="wrong">${jn($)}<span class="unseen"> ${w}</span></span>`}
				</a>
			</li>`)}
		</ul>
		<div class="about">
			<div class="who">
				${t&&l`<p class="live ${n?"bad":"good"}" title="pogod ${t.node.version}">
					${t.node.name}
				</p>`}
				<p>${f}${Ye.role==="read"&&" \xB7 read only"}</p>
				${i&&/^https?:/.test(i.url)&&l`
					<p><a href=${i.url}>To the application</a></p>
				`}
			</div>
			${Ye.session&&l`<button class="link" onClick=${d}>Sign out</button>`}
			<${lh} />
		</div>
	</nav>`}function rh(e,t){if(e==="batches")return!!Ye.batches;let n=sh.get(e);return!n||!!t?.uses[n]}var Ca="pogod theme",Ea=matchMedia("(prefers-color-scheme: dark)");function bu(e){document.documentElement.
dataset.theme=e??(Ea.matches?"dark":"light"),dispatchEvent(new Event("theme"))}var _u=()=>bu(Eo(e=>e.getItem(Ca)));Ea.addEventListener("change",_u);_u();function lh(){let[,e]=j(""),t=document.documentElement.
dataset.theme==="dark"?"light":"dark";function n(){let o=t==="dark"===Ea.matches;Eo(s=>o?s.removeItem(Ca):s.setItem(Ca,t)),bu(t),e(t)}return l`<button class="plain" aria-label="Use ${t} colours" title="Use ${t} colours" onClick=${n}>
		<${zt} name="theme" />
	</button>`}function _e({label:e,columns:t,rows:n,id:o,order:s}){let r=t.filter(m=>m!==!1),a=ue(null),i=ue(new Map),c=m=>i.current.get(o(m))??i.current.size,f=us(a.current)?[...n].sort((m,h)=>c(m)-c(h)):n;i.current=
new Map(f.map((m,h)=>[o(m),h]));let d=r.map(m=>l`
		<th scope="col" class=${m.style} aria-sort=${m.order&&m.order===s?"descending":void 0}>
			${m.order?l`<a href=${ye({order:m.order})}>${m.title}</a>`:l`<span>${m.title}</span>`}
		</th>
	`);return l`<table aria-label=${e}>
		<thead>
			<tr>${d}</tr>
		</thead>
		<tbody ref=${a}>
			${f.map(m=>l`<tr key=${o(m)}>
				${r.map(h=>l`<td class=${h.style}>${h.cell(m)}</td>`)}
			</tr>`)}
		</tbody>
	</table>`}var it=50;function Ct(e){return/^\d{1,9}$/.test(e.from??"")?Number(e.from):0}function Nt({from:e,total:t,param:n="from",size:o=it}){if(t<=o&&e===0)return null;let s=Math.min(e+o,t);return l`<footer>
		<span>${M(Math.min(e+1,s))} to ${M(s)} of ${M(t)}</span>
		<div class="actions">
			${e>0&&l`
				<a class="button" href=${ye({[n]:Math.max(e-o,0)||""})}>Previous</a>
			`}
			${s<t&&l`<a class="button" href=${ye({[n]:s})}>Next</a>`}
		</div>
	</footer>`}function wu({cancelled_at:e,finished_at:t,pending:n,failed:o}){return e?["Cancelled","warn"]:o>0&&n<=o?["Failed","bad"]:t?["Finished","good"]:["Running","accent"]}function ah({batch:{id:e,name:t,cancelled_at:n,
finished_at:o}}){let s=async()=>(await $e("POST",oe("batches",e,"cancel")),{text:"Cancelled the batch."}),r=[`Cancel the batch ${t||e}?`,"Its jobs still start, and can see that it is cancelled."];return!n&&
!o&&l`
		<${Je} verb="Cancel" of="the batch ${t||e}" style="small" act=${s} ask=${r} />
	`}function yu({params:e}){let t=B(Ye.batches?le("batches",{match:e.match,cursor:e.from}):"",Te),{batches:n,next_cursor:o}=t.data??{},s=[{title:"Batch",cell:a=>l`<div class="with-badge">
				<a class="row" href=${E("jobs",{tag:a.tag})}>${a.name||a.id}</a>
				<${fe} tone=${wu(a)[1]}>${wu(a)[0]}<//>
			</div>`},{title:"Progress",style:"w11 medium",cell:a=>l`<progress aria-label="Progress" max="100" value=${a.progress}></progress>`},{title:"Completed",style:"number w8",cell:a=>`${M(a.total-a.pending)}\
 of ${M(a.total)}`},{title:"Failed",style:"number w5",cell:a=>l`<${bn} n=${a.failed} tone="bad" label="failed"
				href=${E("jobs",{state:"failed",tag:a.tag})} />`},{title:"Created",style:"number w8 small muted",cell:a=>l`<${ie} at=${a.created_at} />`},We()&&{title:"Actions",style:"buttons w7 small",cell:a=>l`<${ah} batch=${a} />`}];
if(!Ye.batches)return l`<${be} title="Batches" />
			<${L}>
				<${se} title="Batches belong to Laravel">
					They show at <code>/pogod</code> of an application that has the table <code>job_batches</code>.
				<//>
			<//>`;let r=e.match?"No batch has such a name":"No batches yet";return l`<${be} title="Batches"><${St} label="Find a batch" value=${e.match} /><//>
		<${L}>
			${!n&&l`<${ne} of=${t} />`}
			${n?.length===0&&l`<${se} title=${r}>
				Dispatch one with <code>Bus::batch()</code>, and watch its progress here.
			<//>`}
			${!!n?.length&&l`
				<${_e} label="Batches" columns=${s} rows=${n}
					id=${a=>a.id} />
			`}
			${(o||e.from)&&l`<footer>
				<span></span>
				<div class="actions">
					${e.from&&l`<a class="button" href=${ye({from:""})}>Newest</a>`}
					${o&&l`<a class="button" href=${ye({from:o})}>Older</a>`}
				</div>
			</footer>`}
		<//>`}var Un=e=>e.name||e.id;function ds(){let{data:e}=B("nodes",Ue*4);return t=>e?.nodes.find(n=>n.id===t)?.name||t}function vu(){let e=B("nodes",ge),t=e.data?.nodes;return l`<${be} title="Cluster" />
		${t?l`
			<${ih} nodes=${t} />
			<div class="nodes">${t.map(n=>l`<${uh} key=${n.id} node=${n} />`)}</div>
		`:l`<${ne} of=${e} />`}`}function ih({nodes:e}){let t=e.filter(a=>a.voter),n=e.filter(a=>!a.up).map(Un),o=t.filter(a=>a.up).length-(Math.floor(t.length/2)+1);if(e.length===1)return l`<${U} tone="calm">
			<b>One node.</b> With three, any one may fail. <code>pogod cluster init</code> is the first step.
		<//>`;let s=n.length?`${n.join(", ")} ${n.length>1?"are":"is"} down.`:`All ${e.length} nodes are up.`;if(o<0||!e.some(a=>a.leader))return l`<${U} tone="bad">
			<b>${s}</b> There is no leader, and nothing can change until most voting nodes reach each other.
		<//>`;let r=o?`${W(o,n.length?"more voting node":"voting node")} may fail.`:"It stops if a further voting node fails.";return l`<${U} tone=${n.length?"warn":"good"}>
		<b>${s}</b> ${n.length>0&&"The cluster goes on. "}${r}
	<//>`}var Aa=(e,t)=>l`<span class=${e?"bad":""}>${t}</span>`;function ch(e){return e===null?de:Aa(Math.abs(e)>=1e3,Math.abs(e)<1?"in step":`${ae(Math.abs(e)/1e3)} ${e>0?"ahead":"behind"}`)}function uh({
node:e}){let{report:t,up:n}=e,o=e.leader?"Leader":e.voter?"Follower":"No vote",s=l`<${fe} tone=${n?e.leader?"accent":"calm":"bad"}>${n?o:"Down"}<//>`,r=t?.storage,a=[["Last heard",!n&&l`<${ie} at=${e.
last_heard_at} />`],["Behind by",e.lag?W(e.lag,"change"):"nothing"],["Clock",n&&ch(e.clock_offset_ms)],["Round trip",n&&!e.self&&ae(e.round_trip_ms/1e3)],["Free disk",r&&Aa(r.low_space,Yt(r.disk_free_bytes))],
["Data and log",r&&`${Yt(r.file_bytes)} and ${Yt(r.log_bytes)}`],["A write takes",r&&Aa(r.slow,r.sync_median_ms?ae(r.sync_median_ms/1e3):de)],["WebSockets",t?.hub&&M(t.hub.connections)],["Up for",t&&at(
t.started_at)],["Version",t?.version],["Address",e.address],["Id",l`<code>${e.id}</code>`]];return l`<${L} title=${l`${Un(e)} ${s}`} aside=${e.self&&"shows this page"}>
		${t?.notes.map(i=>l`<${U} tone="warn">${Me(i)}<//>`)}
		${n&&e.error&&l`<${U} tone="warn">${Me(e.error)}<//>`}
		<${Zt} rows=${a} />
	<//>`}function fh({effect:e,key:t,app:n,subject:o,node:s}){let r=[`node ${Un(s)}`,`app ${n}`,o].filter(Boolean).join(" \xB7 ");return l`<p class="remark">${Me(e)} ${t&&l`Raise <code>${t}</code>.`}</p>
		<p class="muted"><bdi>${r}</bdi></p>`}var dh=[{title:"What happened",cell:fh},{title:"Times",style:"number w6",cell:e=>M(e.count)},{title:"Last",style:"w7 small",cell:e=>l`<${ie} at=${e.last_at} />`}];
function ku(){let{data:e}=B("nodes",Te),t=(e?.nodes??[]).flatMap(n=>(n.report?.hub?.limits??[]).map(o=>({...o,node:n}))).sort((n,o)=>Date.parse(o.last_at)-Date.parse(n.last_at));return t.length>0&&l`<${L} title="Limits reached" aside="since each node started">
		<${_e} label="Limits reached" columns=${dh} rows=${t}
			id=${n=>`${n.node.id} ${n.name}`} />
	<//>`}var ph=[{title:"Channel",cell:({name:e})=>l`<bdi title=${e}>${e}</bdi>`},{title:"Kind",style:"w7 small muted",cell:({kind:e})=>e},{title:"Users",style:"number w6 small",cell:({users:e})=>e===null?l`<span class="faint">${de}</span>`:
M(e)},{title:"Subscribers",style:"number w7",cell:({subscribers:e})=>M(e)}];function xu({params:e}){let t=B("apps",Te),n=t.data?.apps??[],o=n.find(({id:d})=>d===e.app)??n.at(0),s=B(o?le(oe("apps",o.id,
"channels"),{match:e.match,limit:100}):"",Te),{channels:r,total:a=0,unanswered:i=[]}=s.data??{},c=e.match?"No channel has such a name":"No channel has a subscriber",f=o&&l`
		<${L} title=${o.id} aside="${W(o.connections,"connection")} · ${W(o.channels,"channel")}">
			${!r&&l`<${ne} of=${s} />`}
			${r?.length===0&&l`<${se} title=${c}>
				A channel shows here while a browser is subscribed to it.
			<//>`}
			${!!r?.length&&l`
				<${_e} label="Channels" columns=${ph} rows=${r}
					id=${d=>d.name} />
				${a>r.length&&l`<footer>
					The largest ${r.length} of ${M(a)}. Find others by their name.
				</footer>`}
			`}
		<//>
	`;return l`<${be} title="Channels">
			${o&&l`<${St} label="Find a channel" value=${e.match} />`}
			${n.length>1&&l`
				<${An} label="App" param="app" value=${o?.id} options=${n.map(({id:d})=>[d,d])} />
			`}
		<//>
		${!t.data&&l`<${ne} of=${t} />`}
		${t.data&&!o&&l`<${L}>
			<${se} title="No WebSocket app">
				Add a <code>[[websocket.app]]</code> to pogod.toml and restart the node.
				Browsers can then connect with any Pusher client.
			<//>
		<//>`}
		${i.length>0&&l`<${U} tone="warn">
			The sockets of ${i.join(", ")} are not counted.
		<//>`}
		${o&&l`<${ku} />`}
		${f}`}var Su=e=>Tu(e,{lenient:!1}),La=e=>Tu(e,{lenient:!0});function Tu(e,{lenient:t}){if(!/^(?:[aOCE]:\d+:["{]|s:\d+:")/.test(e))return;let n=new Ra(e,t);try{let o=n.value(0);return n.atEnd()?o:void 0}catch(o){
if(o instanceof SyntaxError)return;throw o}}var mh=new TextDecoder("utf-8",{ignoreBOM:!0}),Ra=class{#t;#a;#e=0;#l=!1;constructor(t,n){this.#a=n,this.#t=new TextEncoder().encode(t)}atEnd(){return this.#l||
this.#e===this.#t.length}value(t){let n=this.#r(2);if(t>64)throw new SyntaxError("too deep");switch(n){case"N;":return{kind:"literal",text:"null"};case"b:":return{kind:"literal",text:String(this.#o(";")===
"1")};case"i:":case"d:":return{kind:"literal",text:this.#o(";")};case"r:":case"R:":return{kind:"literal",text:`the same as value ${this.#o(";")}`};case"s:":return{kind:"string",text:this.#n('"','";')};case"\
E:":return{kind:"literal",text:this.#n('"','";').replace(":","::")};case"a:":{let o=this.#i(t);return{kind:o.every(([s],r)=>s===String(r))?"list":"object",text:"",members:o}}case"O:":return{kind:"obje\
ct",text:this.#n('"','":'),members:this.#i(t)};case"C:":return{kind:"object",text:this.#n('"','":'),members:[["data",{kind:"string",text:this.#n("{","}")}]]}}throw new SyntaxError("an unknown type")}#i(t){
let n=this.#c();this.#s("{");let o=[],s="\u2026";try{for(;o.length<n;){if(s=this.#u(t+1),o.push([s,this.value(t+1)]),this.#l)return o;s="\u2026"}this.#s("}")}catch(r){if(!this.#a||!(r instanceof SyntaxError))
throw r;this.#l=!0,o.push([s,{kind:"literal",text:"cut off"}])}return o}#u(t){let{text:n}=this.value(t);return n.startsWith("\0")?n.slice(n.lastIndexOf("\0")+1):n}#n(t,n){let o=this.#c();this.#s(t);let s=this.#r(
o);return this.#s(n),s}#c(){let t=this.#o(":");if(!/^\d{1,9}$/.test(t))throw new SyntaxError("no length");return Number(t)}#o(t){let n=this.#r(this.#t.indexOf(t.charCodeAt(0),this.#e)-this.#e);return this.#e++,
n}#s(t){if(this.#r(t.length)!==t)throw new SyntaxError(`no ${t}`)}#r(t){if(t<0||this.#e+t>this.#t.length)throw new SyntaxError("cut off");return mh.decode(this.#t.subarray(this.#e,this.#e+=t))}};var Ou="passw(?:or)?d|passphrase|(?<![a-z])(?:pass|pwd|otp|pin|cv[cv])(?![a-z])|secret|token|credential|authorization|cookie|signature|(?:api|access|private)[-_ ]?key|card[-_ ]?number",$h=new RegExp(Ou,
"i"),hh=new RegExp(`(?:${Ou})[\\w-]{0,32}\\\\*["']?\\s?[=:;]|\\bBearer (?=\\S{16})|://[^/:@\\s]{0,128}:(?=[^/@\\s]{1,256}@)`,"i"),jr="\u2022\u2022\u2022\u2022\u2022\u2022",Xs=e=>$h.test(e);function zr(e){
let t=hh.exec(e);return t?e.slice(0,t.index+t[0].length)+jr:e}function co(e){return Mu(e)??Su(e)??{kind:"string",text:e}}function Vr(e){return Mu(`[${e}]`)?.members?.[0]?.[1]??{kind:"string",text:e}}var er=e=>/^\{"pogodEncrypted":"[^"]*"\}$/.
test(e);function Hr(e){return e.kind==="string"?co(e.text):e}function Mu(e){if(!/^\s*[[{]/.test(e))return;function t(n,o,s){return typeof o=="string"?{kind:"string",text:o}:typeof o!="object"||o===null?
{kind:"literal",text:s?.source??String(o)}:{kind:Array.isArray(o)?"list":"object",text:"",members:Object.entries(o)}}try{return JSON.parse(e,t)}catch{return}}function Jn(e,t){return e?.members?.find(([
n])=>n===t)?.[1]}var Pu=/^\{"uuid":.{0,1000}?,"maxTries":(\d+),/;function Cu({payload:e,attempts:t,max_attempts:n=0}){let o=Pu.exec(e)?.[1];return n===Number(o)+1&&t<n?n-1:n}var qa=e=>Pu.test(e);function ps(e){
if(!e.members)return zr(e.text.slice(0,400)).slice(0,200);let t=e.members.filter(([,n])=>n.text!=="null");return Nu(t,0).slice(0,200)}function Nu(e,t){return e.slice(0,8).map(([o,s])=>Xs(o)?`${o}: ${jr}`:
/^\d+$/.test(o)?Zs(Hr(s),t):`${o}: ${Zs(Hr(s),t)}`).join(", ")+(e.length>8?", \u2026":"")}function Zs(e,t=0){let n=a=>a.slice(a.lastIndexOf("\\")+1);if(!e.members)return zr(e.text.slice(0,400)).slice(
0,80);let[o,s]=[Jn(e,"class"),Jn(e,"id")];if(e.text.endsWith("\\ModelIdentifier")&&o&&s)return`${n(o.text)} ${Zs(s,t)}`;if(e.text)return n(e.text);let r=t<2?Nu(e.members,t+1):"\u2026";return e.kind===
"list"?`[${r}]`:`{${r}}`}var gh=10*365*86400;function tr({awaits:e,due_at:t,pushed_at:n}){return!!e&&e.kind!=="sleep"&&!!t&&N(t)-N(n)>=gh}function nr(e){return e.filter(t=>!t.ended_at||Xt(t)?!1:t.children?t.children.completed===
t.children.total:t.kind!=="signal"||t.timed_out)}var bh=new Map([["step",/^(.*): try (\d+) of job \d+-\d+ failed$/s],["sleep",/^(.*): back-off (\d+) of job \d+-\d+$/s]]);function Xt({kind:e,name:t}){let n=bh.
get(e)?.exec(t);return n?{step:n[1],number:Number(n[2])}:void 0}function Eu(e){let n=e.slice(0,5).map(({name:o})=>`\u201C${o}\u201D`);return e.length>5&&n.push(`${M(e.length-5)} more`),new Intl.ListFormat(
"en-GB").format(n)}var _n=e=>e.ended_at??e.started_at??"";function Au(e,t){let n=Array.from({length:t.length+1},()=>[]);for(let o of[...e].sort((s,r)=>N(_n(s))-N(_n(r)))){let s=N(_n(o)),r=t.findIndex(
a=>o.ended_at?a>=s:a>s);n[r<0?t.length:r].push(o)}return n}var Ru=/(?<!\/views|\/lang)\/(?:vendor|pogod-packages|share\/php|share\/pogod)\/|^phar:/,_h="var/cache/",wh=/^(?!phar:)(.*)(?<!\/views|\/lang)\/(?:vendor|pogod-packages|var\/cache)\//,Ur=e=>/^[A-Z]:\\/.
test(e)?e.replaceAll("\\","/"):e;function qu(e){let t=c=>c.map(({file:f})=>Ur(f)).filter(Boolean),n=e.flat().flatMap(yh),o=c=>n.some(f=>c.startsWith(f)),s=e.flatMap(c=>c.filter(({within:f},d)=>f||d===
0)),r=t(s).filter(c=>!Ru.test(c)&&!o(c)),a=vh(t(e.flat()))??kh(r.filter(c=>c.includes("/"))),i=c=>a&&c.startsWith(`${a}/`)?c.slice(a.length+1):void 0;return{root:a,isOwn(c){let f=Ur(c),d=i(f);return d?
!Ru.test(`/${d}`)&&!d.startsWith(_h)&&!o(f):r.includes(f)},shorten:c=>(i(Ur(c))??c).replace(/^.*\/share\/php\//,"")}}function yh({file:e,within:t}){let n=/^Pogod\\(?:Laravel\\|Symfony\\)?([\w\\]+)(?:->|::)/.
exec(t)?.[1],o=`/src/${n?.replaceAll("\\","/")}.php`,s=Ur(e);return n&&s.endsWith(o)?[`${s.slice(0,-o.length)}/src/`]:[]}function vh(e){let t=new Map;for(let n of e){let o=wh.exec(n)?.[1];o&&t.set(o,(t.
get(o)??0)+1)}return[...t].sort((n,o)=>o[1]-n[1])[0]?.[0]}function kh(e){let t=e.map(c=>/^.*\/releases\/[^/]+(?=\/)/.exec(c)?.[0]).find(Boolean);if(t)return t;let[n=[],...o]=e.map(c=>c.split("/").slice(
0,-1)),s=n.findIndex((c,f)=>o.some(d=>d[f]!==c)),r=s<0?n:n.slice(0,s),a=r.findLastIndex((c,f)=>f>1&&Lu(c)),i=[n,...o].some(c=>Lu(c[r.length]));return(a<0||i?r:r.slice(0,a)).join("/")}var Lu=e=>e==="ap\
p"||e==="src";var Da=String.raw`[\w\\\u0080-\uffff]+`,xh=/@anonymous[^\n]*?:\d+\$[\da-f]+/g,Jr="laravel-serializable-closure://",Sh=String.raw`(?:/|[A-Z]:\\|phar://)(?=[^\n]*(?:\.php\b|\.phtml|/artisan:|/console:))[^\n]*`,
Du=new RegExp(String.raw`^(.*)(?: in |\n)(${Sh}|${Jr}.*):(\d+)$`,"s"),Th=new RegExp(`^(${Da}(?:@anonymous)?)(?:: (.*))?$`,"s"),Iu=`

Next `,Oh=new RegExp(`${Iu}(?=${Da})`),Wu=/^(?:\w+\\|\w*(?:Exception|Error)(?:@anonymous|:| in ))/;function Bu(e){let t=e.replace(xh,"@anonymous"),[n="",o]=/^Laravel: (?:(.*?)\nCaused by these, from the first on:\n)?/s.
exec(t)??[],s=Mh(t.slice(n.length).trimEnd()).reverse().flatMap(Ph),r=o&&Fa(o);if(r&&r.name!==s[0].name&&s.unshift({...r,cut:!0}),!s.some(({frames:f})=>f.length>0))return;let{root:a,isOwn:i,shorten:c}=qu(
s.map(({frames:f})=>f));return{root:a,chain:s.map(({message:f,frames:d,...m})=>({...m,message:a?f.replaceAll(` in ${a}/`," in "):f,frames:d.map((h,$)=>({...h,file:c(h.file),own:i(h.file)&&($===0||h.within!==
"{main}")}))}))}}function Mh(e){let t=[],n=!0;for(let o of e.split(Oh))(n||Wu.test(o))&&t.push([]),t[t.length-1].push(o),n=/\nStack trace:|:\d+\n#0 |\.php:\d+$/.test(o)||Du.test(o);return t.map(o=>o.join(
Iu))}function Ph(e){let t=e.search(/\nStack trace:(?=\n|$)|(?<=:\d+)\n#0 /),n=t<0?e:e.slice(0,t),[,...o]=e.slice(n.length).split(/\n#\d+ /),s=n.replace(/(?<=:\d+)\n(?:S[a-z ]*|#\d*|\n[Next]*)(?:\.\.\.)?$/,
"").split(`
Caused by `),[r,...a]=s.map(Fa);if(r.frames.length===0&&!o.some(c=>/\.php\(\d+\): /.test(c)))return[{...Fa(n),cut:o.length>0}];let{frames:i}=r;for(let c of o){let f=i.at(-1)??{file:"",line:0,within:""};
if(c.startsWith("{main}"))return f.within||="{main}",[{...r,frames:i.map(Fu)},...a];let d=/^(?:\[internal function\]|(.+?)\((\d+)\)): (.*)$/s.exec(c);if(!d)break;let m={file:d[1]??"",line:Number(d[2]??
0),within:""},h=i.length===1&&m.file===f.file&&m.line===f.line;f.within=Ch(d[3]),h?Object.assign(f,m):i.push(m)}return[{...r,frames:i.map(Fu),cut:o.length>0},...a]}function Fa(e){let t=Du.exec(e),n=t?.[2].
includes("...")&&!t[2].startsWith(Jr),[,o=e,s,r]=!n&&t||[],[,a="",i=a?"":o]=Th.exec(o)??[];return{name:a,message:i,frames:s?[{file:s,line:Number(r),within:""}]:[],cut:!1}}function Ch(e){let t=/^(.*?(?:->|::))?[\w\\]*\{closure/.
exec(e.split(/\((?!\))/,1)[0]);return t?`${t[1]??""}{closure}`:e.includes("(")?`${e.split("(",1)[0]}()`:""}function Fu(e){if(!e.file.startsWith(Jr))return e;let t=e.line-1,n=e.file.slice(Jr.length).split(
`
`)[t-1]??"";return{file:"queued closure",line:t,within:n.trim()}}var Hu=({chain:e})=>e.flatMap(({frames:t})=>t).find(({own:t})=>t);function ju(e){let t=[];for(let[n,o]of e.entries())n>0&&!o.own&&!e[n-
1].own?t[t.length-1].push(o):t.push([o]);return t}var Nh=new RegExp(String.raw`^(?:(?:PHP )?Fatal error: +Uncaught |Next )?`+String.raw`(?=${Da}(?:@anonymous.*?)?(?::(?: .*)?$| in )`+String.raw`(?:(?!\nStack trace:)[^])*(?<=:\d+)\nStack trace:\n#0 )`,
"gm");function zu(e){let t=[...e.matchAll(Nh)],n=e.indexOf(`
Stack trace:
#0 `,t[0]?.index),o=t.filter(({index:i})=>i<n),s=o.find(([i])=>i),r=o.findLast(({index:i})=>i<(s?.index??n)&&Wu.test(e.slice(i))),a=s&&s[0]!=="Next "?s:r??s??o.at(-1);return a?{output:e.slice(0,a.index),
exception:e.slice(a.index+a[0].length)}:{output:e,exception:""}}function Uu(e){let t=Cu(e),n=t&&!qa(e.payload)?e.uncounted_attempts??0:0;return{spent:e.attempts-n,most:t,uncounted:n}}function Gr(e){let{spent:t,most:n,uncounted:o}=Uu(e);return n?o?`${t} of ${n}, an\
d ${o} that ${o===1?"does":"do"} not count`:`${t} of ${n}`:`${t}`}function Ju(e){let{spent:t,most:n,uncounted:o}=Uu(e);return n?o?`${t}/${n} +${o}`:`${t}/${n}`:`${t}`}function Gu({payload:e,backoff:t,
max_attempts:n}){let o=t??[];return qa(e)&&o.length+1===n&&o.at(-1)===0?o.slice(0,-1):o}function Qu({ended_at:e},t){let n=t.find(o=>o.started_at===e);return n?n.kind==="sleep"?"Went to sleep":"Began t\
o wait":"Postponed"}function Ku({ended_at:e},t){return nr(t).filter(o=>o.kind==="step"||o.kind==="children").findLast(o=>!!o.ended_at&&N(o.ended_at)<=N(e))}var Eh=new Map([["acked",["succeeded","good"]],
["failed",["failed","bad"]],["error",["threw an error","bad"]],["timed_out",["timed out","bad"]],["crashed",["crashed its process","bad"]],["released",["was released","warn"]],["unsettled",["ended wit\
hout completing the job","warn"]],["interrupted",["was interrupted","warn"]],["stopped",["was stopped","warn"]]]),ms=({outcome:e})=>Eh.get(e)??[e,"calm"];function Qr({history:e,reason:t,output:n}){let o=e.
at(-1);if(!o)return[];let s=!!o.reason&&t.startsWith(o.reason.slice(0,200));return e.with(-1,{...o,reason:s?t:o.reason,output:n||o.output})}function Kr(e,t,n=0){let o=e[t-1],s=o?o.attempt-+(o.outcome===
"postponed"):0;return Math.max(0,(e[t]?e[t].attempt-1:n)-s)}var Vu=e=>e.includes(`
Stack trace:`);function $s(e){let{outcome:t,reason:n}=e,{output:o,exception:s}=zu(e.output),r=/ in (?!.* in ).*:\d+$/.exec(n)?.[0],a=n?!!r&&s.includes(`${r}
Stack trace:`):t==="released",i=s&&a&&!Vu(n)?{reason:s,output:o}:{reason:n},c=t==="released"&&Vu(i.reason);return{...e,...i,outcome:c?"error":t,kept:n}}function Yu({history:e}){let t=e.at(-1);return t?
t.outcome==="postponed"?"Postponed until":`Backs off after attempt ${t.attempt}, until`:"Scheduled for"}function Vt({title:e,at:t,tone:n="calm",children:o}){return l`<li class="event-${n}">
		<header>
			<h3>${e}</h3>
			${t&&l`<span class="muted">${Se(N(t))} · <${ie} at=${t} /></span>`}
		</header>
		${o}
	</li>`}function Yr({origin:e}){if(!e)return null;let{kind:t,name:n}=e;return t==="job"?l`by the job <a href=${Be(e)}>${n?l`<${ot} name=${n} />`:e.id}</a>`:t==="schedule"?l`by the schedule <a href=${E(
"schedule",{name:n})}>${n}</a>`:t==="api"&&!n?"through the API":l`${t==="api"?"through the API, by":`by the ${t}`} <code>${n}</code>`}function Zr(e){let{data:t}=B(e?"jobs?state=reserved&limit=100":"",ge);return({id:n})=>t?.jobs.find(o=>o.id===n)?.progress}function Rn({of:e,running:t}){if(!e)return null;let{done:n,total:o,message:s}=e,
r=s&&l` · <bdi>${s}</bdi>`;if(o===void 0)return l`<div class="progress">
			${t&&l`<progress key="open" aria-label="Progress"></progress>`}
			<p><b>${nt(n)}</b> done${r}</p>
		</div>`;let a=n>=o?1:n/o;return l`<div class="progress ${t?"":"resting"}">
		<progress aria-label="Progress" value=${String(a)}></progress>
		<p><b>${Co(a)}</b> · ${nt(n)} of ${nt(o)}${r}</p>
	</div>`}var Ao=(e="")=>/^remote\/(.+)$/s.exec(e)?.[1],hs=(e="")=>e.startsWith("offer/"),Xr=(e="")=>/^(.{0,63}?\/work-[\da-f]{8}(?:-\d+s)?)\/\d+(?::|$)/s.exec(e)?.[1],Zu="hears of it only at its next step or c\
all of touch(), and may finish its job first.",Xu=`A remote worker without a supervisor ${Zu}`;function Ia(e){return Xr(e)?"Its supervisor kills its process, unless the job ends first.":`A remote work\
er ${Zu}`}function el({job:{queue:e,id:t},worker:n,inRow:o}){let s=async()=>(await $e("POST",oe("queues",e,"jobs",t,"free"),{worker:n}),{text:"Freed the job."}),r=Xr(n)?"A worker that still lives is e\
nded only when its supervisor hears of this":"A worker that still lives is not stopped",a=l`Do this only if <b><bdi>${n}</bdi></b> has vanished. The attempt ends, and another
		worker can take the job. ${r}, so the job may run twice. Laravel counts
		the try, so it fails a job that has no try left.`;return l`<${Je} verb="Free job" of=${o?t:void 0} style=${o?"small":""} act=${s}
		ask=${[`Free job ${t}?`,a,"Cancel"]} />`}function Ln({text:e,line:t,open:n}){let o=Ve(()=>Bu(e),[e]);if(!o)return l`<${Ah} text=${e} line=${t} open=${n} />`;let[s,...r]=o.chain;return l`<div class="trace">
		<p class="why"><${ef} of=${s} /></p>
		<${Rh} trace=${o} line=${t} />
		${s.frames.length>1&&l`<details open=${n}>
			<summary>Stack trace</summary>
			<${tf} of=${s} />
		</details>`}
		${r.map(a=>l`<details class="cause">
			<summary>Caused by <${ef} of=${a} /></summary>
			<${tf} of=${a} />
		</details>`)}
		<${sf} title="Original text" text=${e}>
			${o.root&&l`<span>The paths above are relative to <bdi>${o.root}</bdi>.</span>`}
		<//>
	</div>`}function Ah({text:e,line:t,open:n}){let[o,...s]=e.replace(/^Laravel: /,"").trimEnd().split(`
`);return e&&l`<div class="trace">
		<p class="why">${o}</p>
		${t&&l`<${nf} line=${t} />`}
		${s.length>0&&l`<${sf} title="Whole text" text=${e} open=${n} />`}
	</div>`}function ef({of:{name:e,message:t}}){return l`${e&&l`<b><${ot} name=${e} /></b>`}${e&&t&&": "}<bdi>${t}</bdi>`}function nf({line:e}){return l`<p class="culprit">
		<span class="muted">In your code</span> <bdi class="file">${of(e)}</bdi>
	</p>`}var of=e=>e.split(/(?<=\/)/).map(t=>l`${t}<wbr />`);function Rh({trace:e,line:t}){let n=Hu(e);if(n)return l`<p class="culprit"><span class="muted">In your code</span> <${Wa} of=${n} /></p>`;if(t)
return l`<${nf} line=${t} />`;let o=e.chain.find(({frames:r})=>r.length>0),s=e.chain.some(({cut:r})=>r);return l`<p class="culprit foreign">
		<span class="muted">In vendor code${s&&". The trace was cut off before your code."}</span>
		${" "}<${Wa} of=${o?.frames[0]} />
	</p>`}function Wa({of:{file:e,line:t,within:n}}){let o=e?of(`${e}:${t}`):"PHP itself";return l`<bdi class="file">${o}</bdi>
		${" "}<bdi class="within">${n}</bdi>`}function tf({of:{frames:e,cut:t}}){let n=o=>l`<li class=${o.own?"frame own":"frame"}><${Wa} of=${o} /></li>`;return l`<ol class="calls">
		${ju(e).map(o=>o[0].own||e.length===1?n(o[0]):l`<li><details>
			<summary>${W(o.length,"vendor frame")}</summary>
			<ol>${o.map(n)}</ol>
		</details></li>`)}
		${t&&l`<li class="muted">The outer frames were not kept.</li>`}
	</ol>`}function sf({title:e,text:t,open:n,children:o}){let s=ue(null);async function r(){try{await navigator.clipboard.writeText(t),io({text:"Copied the text."})}catch{getSelection()?.selectAllChildren(
s.current?.querySelector("pre")),io({text:"The text is selected. Copy it with your browser."})}}return l`<details class="original" ref=${s} open=${n}>
		<summary>${e}</summary>
		<${No} label=${e}>${t}<//>
		<p class="muted"><button class="small" onClick=${r}>Copy the text</button> ${o}</p>
	</details>`}function gs({text:e,open:t}){let n=e.replace(/\x1b\[[\d;]*m/g,"").trimEnd();return n&&l`<details open=${t}>
		<summary>Output</summary>
		<${No} label="Output">${n}<//>
	</details>`}var rf=new Map([["pause",{label:"Paused",cause:"the end of the pause"}],["name_pause",{label:"Paused",cause:"the end of its class's pause"}],["predecessor",{label:"Waiting",cause:"the end of the job b\
efore it"}],["hold",{label:"Held",cause:"the end of the queue's hold"}],["concurrency",{label:"Concurrency",cause:"the queue's concurrency limit"}],["rate",{label:"Rate",cause:"the queue's rate limit"}],
["group_hold",{label:"Group held",cause:"the end of the group's hold"}],["group_concurrency",{label:"Group concurrency",cause:"the group's concurrency limit"}],["group_rate",{label:"Group rate",cause:"\
the group's rate limit"}]]),or=e=>rf.get(e)?.label??e,tl=e=>/concurrency|rate/.test(e)?`${or(e)} limit`:or(e),bs=e=>rf.get(e)?.cause??(e||"a free process");var lf=({queue:e,predecessor:t=""})=>l`<a href=${Be({queue:e,id:t})}>${t}</a>`;function af({job:e}){return e.waits_for!=="predecessor"?`Waits for ${bs(e.waits_for)}`:l`Waits for the end of job ${lf(e)}`}
function cf({job:e}){return e.waits_for==="name_pause"?l`<${U} tone="warn">
			Its class is paused in <a href=${E("queue",{name:e.queue})}>${e.queue}</a>.
			It keeps its place, and spends no attempt.
		<//>`:e.predecessor&&l`<${U} tone="calm">
		It starts only after job ${lf(e)}, which had its unique key.
	<//>`}function _s({total:e,completed:t,failed:n,cancelled:o}){let s=[`${M(t)} of ${M(e)}`];return n&&s.push(`${M(n)} failed`),o&&s.push(`${M(o)} cancelled`),s.join(", ")}var Ro=(e,t)=>W(e,`${t} child`,`${t}\
 children`),sr=(e,t)=>e.reduce((n,o)=>n+(o.children?.[t]??0),0),rr=({steps:e=[]})=>sr(e,"failed")+sr(e,"cancelled"),uf=({steps:e,children:t})=>e?sr(e,"open"):t?.open??0,ff=e=>e.state==="failed"?0:uf(e);
function df(e){return e.steps?rr(e)?`It runs ${Ro(rr(e),sr(e.steps,"cancelled")?"failed or cancelled":"failed")} again, and keeps the results of ${Ro(sr(e.steps,"completed"),"completed")}.`:"":"If it \
has children, only the failed and the cancelled ones run again."}function pf(e){let t=uf(e);if(e.state==="failed")return t?`It leaves ${Ro(t,"unfinished")} to go on.`:"";let n=!e.steps&&!e.children&&!!e.
step_count;return[t>0&&`It cancels ${Ro(t,"unfinished")}, and any unfinished descendants.`,!t&&rr(e)>0&&"If it has unfinished descendants, they are cancelled.",n&&"If it has unfinished children, they \
are cancelled.",e.parent&&"Its parent counts it as cancelled."].filter(Boolean).join(" ")}var mf=100,Lh=600;function Lo({value:e,depth:t=0}){let[n,o]=j(mf),{members:s}=e;if(!s)return l`<${$f} value=${e} />`;let r=t<4&&s.length<=24,a=e.text.endsWith("\\Messenger\\Envelope")?"stamps":void 0,
i=()=>o(n+10*mf);return l`<ul>
		${s.slice(0,n).map(([c,f])=>l`
			<${qh} name=${c} value=${f} depth=${t} open=${r&&c!==a} />
		`)}
		${s.length>n&&l`<li>
			<button class="link" onClick=${i}>${M(s.length-n)} more</button>
		</li>`}
		${s.length===0&&l`<li class="muted">empty</li>`}
	</ul>`}function qh({name:e,value:t,depth:n,open:o}){let s=Ve(()=>Hr(t),[t]),[r,a]=j(o&&(n<2||(s.members?.length??0)<=8)),[i,c]=j(!1),f=l`<bdi class="name">${e}</bdi>`;if(Xs(e)&&!i&&s.text!=="null")return l`<li>
			${f} ${jr} <button class="link" aria-label="Show ${e}" onClick=${()=>c(!0)}>Show</button>
		</li>`;if(!s.members)return l`<li>${f} <${$f} value=${s} revealed=${i} /></li>`;let d=W(s.members.length,s.kind==="list"?"item":"key");return s.members.length===0?l`<li>${f} <span class="muted">${s.
text||"empty"}</span></li>`:l`<li>
		<details open=${r} onToggle=${h=>a(h.currentTarget.open)}>
			<summary>${f} <span class="muted">${s.text||d}</span></summary>
			${r&&l`<${Lo} value=${s} depth=${n+1} />`}
		</details>
	</li>`}function $f({value:{kind:e,text:t},revealed:n=!1}){let[o,s]=j(!1),r=t.slice(0,Lh),a=o?t:n?r:zr(r);return l`<bdi class=${e}>${a||'""'}</bdi>
		${a!==t&&l`${" "}<button class="link" onClick=${()=>s(!0)}>Show all</button>`}`}var lr=5,Fh=100,Dh=4096;function Et({name:e}){return l`<bdi class="step-name">${e}</bdi>`}function ar({awaits:{kind:e,name:t}}){let n=Xt({kind:e,name:t});return n?l`Waits for try ${n.number+1} of <${Et} name=${n.
step} />`:e==="children"?l`Waits for the children of <${Et} name=${t} />`:l`${e==="sleep"?"Sleeps at":"Waits for the signal"} <${Et} name=${t} />`}function Ba({job:e}){return!e.due_at||tr(e)?"without \
a time-out":l`until ${Se(N(e.due_at))} (<${ie} at=${e.due_at} />)`}function Ha({name:e,counts:t}){return l`<p><a href=${ye({step:e,state:"",from:""})}>${_s(t)}</a></p>`}function hf({steps:e}){let[t,n]=j(
!1),o=a=>a.map(i=>l`<${Ih} key="${i.kind} ${i.name}" step=${i} />`),s=e.length>3*lr,r=e.slice(lr);return l`${o(e.slice(0,lr))}
		${s&&l`<li class="fold">
			<button class="link" aria-expanded=${t} onClick=${()=>n(!t)}>
				${t?"Hide":"Show"} ${W(r.length-lr,"more step")}
			</button>
		</li>`}
		${o(s&&!t?r.slice(-lr):r)}`}function Ih({step:e}){let[t,n]=Wh(e),o=Xt(e),s=l`<span class="muted">${t}</span> <${Et} name=${o?.step??e.name} />`,r=o?Hh:ja;return l`<${Vt} title=${s} at=${_n(e)} tone="${n} step">
		<p class="muted">${Bh(e)}${e.sent_by&&l`, sent <${Yr} origin=${e.sent_by} />`}</p>
		${e.result&&e.result!=="null"&&l`<${r} step=${e} text=${e.result} />`}
		${e.children&&l`<${Ha} name=${e.name} counts=${e.children} />`}
		${e.pushed_count>0&&l`<${jh} step=${e} />`}
	<//>`}function Wh({kind:e,name:t,children:n,ended_at:o,timed_out:s}){let r=Xt({kind:e,name:t});return r?e==="step"?[`Failed try ${r.number} of`,"bad"]:["Back-off of","calm"]:n?.failed||n?.cancelled?[
"Children of","bad"]:n?["Children of",n.open?"accent":"good"]:e==="step"?["Step","good"]:e==="sleep"?["Sleep",o?"calm":"warn"]:o&&!s?["Signal","accent"]:["No signal","warn"]}function Bh({kind:e,started_at:t,
ended_at:n,until:o,timed_out:s}){if(e==="step"||e==="children"&&!n)return"";if(!t)return"came before any wait for it";if(!n)return"was cut off, because the job expired";let r=ae(N(n)-N(t));if(e==="chi\
ldren")return`${s?"timed out":"ended"} after ${r}`;let a=!o||N(n)<N(o)?", ended early by hand":"";return e==="sleep"?`slept for ${r}${a}`:s?`timed out after ${r}${a}`:`came after a wait of ${r}`}function Hh({
text:e}){return er(e)?l`<p class="result muted">Error encrypted</p>`:l`<p class="why">${e.startsWith('"')?JSON.parse(e):e}</p>`}function ja({step:{kind:e,name:t},text:n}){let[o,s]=j(!1),r=e==="signal"?
"Value":"Result",a=n.length>Dh||Xs(t),i=Ve(()=>a&&!o?void 0:Vr(n),[n,a&&!o]),c=Ve(()=>a||!i?.members?Yt(new Blob([n]).size):ps(i)||"empty",[n,a]);return er(n)?l`<p class="result muted">${r} encrypted</p>`:
i&&!a&&!i.members&&n.length<=Fh?l`<p class="result">
			<span class="muted">${r} </span><span class="tree"><${Lo} value=${i} /></span>
		</p>`:l`<details class="result" onToggle=${d=>s(d.currentTarget.open)}>
		<summary>${r} <bdi>${c}</bdi></summary>
		${o&&l`<div class="tree" tabindex="0" role="group" aria-label="${r} of ${t}">
			<${Lo} value=${i} />
		</div>`}
	</details>`}function jh({step:{pushed:e,pushed_count:t}}){return l`<p class="pushed muted">
		<span>Pushed </span>
		${e.map(n=>l`<a class="tag" href=${Be(n)}>
			<bdi>${n.queue}</bdi> <span class="muted">${n.id}</span>
			${n.duplicate&&l`<span> had the key, so no job was pushed</span>`}
		</a>`)}
		${t>e.length&&l`<span> and ${M(t-e.length)} more</span>`}
	</p>`}var zh=/^Laravel: Illuminate\\Queue\\MaxAttemptsExceededException:/;function gf({job:e}){let t=Qr(e).map($s),n=t.at(-1),o=n?.kept===e.reason,s=zh.test(e.reason)||!o?t.at(o?-2:-1):void 0,r=o&&n.failed_step,
a=s?.reason&&l`<p class="muted">Attempt ${s.attempt} ${ms(s)[0]}:</p>
		<${Ln} text=${s.reason} line=${s.own_line} />`,i=l`<${Ln} text=${(o?n.reason:e.reason)||"No reason was given"}
		open=${!a} />`,c=r&&l`<span>in the step <${Et} name=${r} /></span>`;return l`<${L} title="Why it failed" aside=${c}>
		<div class="failure">${a} ${a&&l`<p class="muted">Then the job failed:</p>`} ${i}</div>
	<//>`}var[Vh,wf]=[.25,1];function nl(e,t=[],n=[]){let o=[...new Set([...e,...t,...n].flatMap(({from:k,to:O})=>[k,O]))];o.sort((k,O)=>k-O);let s=o.slice(1).map((k,O)=>({from:o[O],to:k})),r=s.map(({from:k,to:O})=>O-
k),[a,i]=[_f(o,e),_f(o,n)],c=Math.max(bf(r.filter((k,O)=>a[O])),.001),f=r.filter((k,O)=>!a[O]&&!i[O]),m=e.length+n.length===0||bf(f)<=c*wf?1/0:Uh(f,c),h=r.map((k,O)=>a[O]?k:Math.min(k,i[O]?c:m)),$=new Map(
[[o[0],{room:0,lost:0}]]),[w,y]=[0,0];for(let[k,{to:O}]of s.entries())w+=h[k],y+=r[k]-h[k],$.set(O,{room:w,lost:y});return{from:o[0],to:o[o.length-1],shortened:s.filter((k,O)=>h[O]<r[O]),place({from:k,
to:O}){let[x,C]=[k,O].map(V=>$.get(V)??{room:0,lost:0}),S=w||1;return{left:x.room/S,width:(C.room-x.room)/S,shortened:C.lost>x.lost}}}}var bf=e=>e.reduce((t,n)=>t+n,0);function _f(e,t){let n=new Map;for(let{
from:s,to:r}of t)n.set(s,(n.get(s)??0)+1),n.set(r,(n.get(r)??0)-1);let o=0;return e.map(s=>(o+=n.get(s)??0)>0)}function Uh(e,t){let n=t*wf;for(let[o,s]of e.toSorted((r,a)=>r-a).entries()){let r=Math.min(
n/(e.length-o),t*Vh);if(s>r)return r;n-=s}return 1/0}var qo=({kind:e})=>e!=="sleep"&&e!=="signal"&&e!=="backoff",un=({from:e,to:t})=>Math.round((t-e)*1e3)/1e3;function yf(e,t){let{steps:n=[],trail:o=[],history:s}=e,r=Math.min(...n.map($=>N($.started_at??
_n($)))),a=[...o.flatMap($=>$.history).filter($=>N($.ended_at)>=r),...s];if(n.length===0&&!a.some($=>$.failed_step))return[];let i=a.map($=>({from:N($.started_at),to:N($.ended_at)})),c=e.state==="rese\
rved"&&e.reserved_at?N(e.reserved_at):void 0;c&&i.push({from:c,to:1/0});let f=[...o,e].map(({pushed_at:$})=>N($)),d=Gh(n,i,f,e.ended_at?N(e.ended_at):t),m=($,w)=>({from:Math.max($,...d.filter(y=>qo(y)&&
y.to<=w).map(y=>y.to)),to:w}),h=a.filter(Jh).map($=>({...m(N($.started_at),N($.ended_at)),key:`broken ${$.attempt} ${$.ended_at}`,kind:"broken",name:$.failed_step??"",failed:!0,attempt:$}));if(c){let{
from:$}=m(c,1/0);h.push({key:"running",kind:"running",name:"",from:$,to:Math.max($,t),open:!0})}return[...d.map($=>({...$,open:$.open&&!e.ended_at})),...h].map($=>({...$,to:Math.max($.from,$.to)})).sort(
($,w)=>$.from-w.from)}function Jh({outcome:e,failed_step:t,reason:n}){return e==="released"?!!(t||n):e!=="acked"&&e!=="postponed"}function Gh(e,t,n,o){let s=[],r;for(let a of[...e].sort((i,c)=>N(_n(i))-
N(_n(c)))){let i=Xt(a),c=i&&a.kind==="sleep"?"backoff":a.kind,f=N(a.started_at??_n(a)),d=a.ended_at?N(a.ended_at):Math.max(o,f),m=c==="step"?!!i:!!(a.children?.failed||a.children?.cancelled),h={...c===
"step"?Qh(a,r,t,n):{from:f},key:`${a.kind} ${a.name}`,kind:c,name:i?.step??a.name,to:d,open:!a.ended_at,failed:m,step:a};s.push(h),(c!=="signal"||a.started_at)&&(r=h)}return s}function Qh(e,t,n,o){let s=N(
_n(e)),r=t&&t.to<=s?t.to:-1/0,a=n.find(({from:d,to:m})=>d<=s&&s<=m);if(a)return{from:Math.max(a.from,r),unsure:!1};let i=[r,...o,...n.map(({to:d})=>d)].filter(d=>d<=s),c=Math.max(...i);if(c===-1/0)return{
from:s,unsure:!0};let f=c===r&&t?.kind==="step"&&t.step?.attempt===e.attempt;return{from:c,unsure:!f}}var za=e=>e.filter(qo).sort((t,n)=>un(n)-un(t)),Kh=16;function vf(e){if(e.length<=Kh)return e.map(
s=>[s]);let t=e.filter(({failed:s})=>s).slice(-3),n=new Set([e[0],...e.slice(-3),...za(e).slice(0,3),...t]),o=[];for(let[s,r]of e.entries())n.has(r)||n.has(e[s-1])?o.push([r]):o[o.length-1].push(r);return o}var kf=({left:e,width:t})=>({"--left":`${e*100}%`,"--width":`${t*100}%`});function ir({scale:e,of:t,style:n}){let o=e.place(t);return l`<span class="track" aria-hidden="true">
		<span class="bar ${n} ${o.shortened?"shortened":""}" style=${kf(o)}></span>
	</span>`}function ol({scale:e,children:t}){return l`<span class="axis">
		${t}
		<span class="track" aria-hidden="true">
			${e.shortened.map(n=>l`<span class="gap" style=${kf(e.place(n))}></span>`)}
		</span>
	</span>`}var xf=10,Yh=65536,Va={failed:["Failed","bad"],cancelled:["Cancelled","warn"],open:["Unfinished","calm"],completed:["Completed","good"]};function sl({parent:{queue:e,id:t,step:n,key:o}}){let s=E("job",
{queue:e,id:t,step:n});return l`Child of <a href=${s}>job ${t}</a>, with the key <${Et} name=${o} />`}function Ua({of:e}){return l`<div class="progress tally ${e.open?"":"resting"}">
		<progress aria-label="Completed children" value=${String(e.total?e.completed/e.total:1)}></progress>
		<p>${_s(e)}</p>
	</div>`}function Sf({job:e,params:t}){let n=e.steps?.filter(s=>s.children)??[],o=n.find(({name:s})=>s===t.step)??n.at(-1);return o&&l`<${Zh} key=${o.name} job=${e} step=${o} params=${t} />`}function Zh({
job:e,step:t,params:n}){let{name:o,children:s,ended_at:r}=t,{state:a=""}=n,i=Ct(n),c=oe("queues",e.queue,"jobs",e.id,"children"),f=s.open>0||e.state==="ready"||e.state==="reserved",d={name:o,state:a,offset:i,
limit:xf,results:"true"},[m,h]=j(!1),$=B(le(c,d),f&&!m?ge:Ue),w=$.data?.counts??s,y=$.data?.children??[];!m&&y.reduce((C,{result:S=""})=>C+S.length,0)>Yh&&h(!0);let k=[["","All"],...Object.entries(Va).
map(([C,[S]])=>[C,S])],O=w[a||"total"]??0,x=!r&&w.failed>0&&l`<${ng} path=${c} name=${o} failed=${w.failed} />`;return l`<${L} title=${l`<span>Children of <${Et} name=${o} /></span>`} aside=${x}>
		<div class="inside family">
			<${Ua} of=${w} />
			<${An} label="State of the children" options=${k} param="state" value=${a} />
			${$.data&&y.length===0&&l`<p class="muted">No child matches.</p>`}
		</div>
		${!$.data&&l`<${ne} of=${$} />`}
		${y.length>0&&l`<${_e} label="Children" columns=${eg(t,y)} rows=${y}
			id=${C=>C.key} />`}
		<${Nt} from=${i} total=${O} size=${xf} />
	<//>`}function Xh({started_at:e,ended_at:t}){if(e)return{from:N(e),to:Math.max(N(e),t?N(t):lt())}}function eg(e,t){let n=new Map(t.map(f=>[f,Xh(f)])),o=[...n.values()].filter(f=>f!==void 0),s=[e.started_at,
e.ended_at].flatMap(f=>f?[{from:N(f),to:N(f)}]:[]),r=nl(o,s),a=f=>n.get(f)&&l`<${ir} scale=${r} of=${n.get(f)}
		style=${f.ended_at?Va[f.state][1]:"accent open"} />`,i=f=>{let d=n.get(f);return d?f.ended_at?ae(un(d)):Oe(un(d)):de},c=l`<${ol} scale=${r}>
		<span>When it ran</span> <span>+ ${ae(un(r))}</span>
	<//>`;return[{title:"Child",style:"child",cell:f=>l`<${tg} child=${f} />${a(f)}`},{title:"Queue",style:"w9 large muted",cell:f=>f.queue},{title:o.length>0?c:"When it ran",style:"when medium",cell:a},
{title:"Time",style:"number w7",cell:i}]}function tg({child:e}){let{state:t,job_state:n,reason:o,result:s}=e,[r,a]=Va[t],i=l`<bdi>${e.key||e.id}</bdi>`;return l`<div class="with-badge">
			${n?l`<a class="row" href=${Be(e)}>${i}</a>`:l`<span class="gone">${i}</span>`}
			<${fe} tone=${a}>${t==="open"&&n?xt[n]:r}<//>
		</div>
		${o&&l`<p class="remark bad">${cs(o)}</p>`}
		${s&&s!=="null"&&l`
			<${ja} step=${{kind:"children",name:e.key}} text=${s} />
		`}
		${!n&&l`<p class="muted">Its job is no longer kept.</p>`}`}function ng({path:e,name:t,failed:n}){let o=async()=>{let{count:s}=await $e("POST",`${e}/retry`,{name:t}),r=s<n?` ${M(n-s)} had no failed j\
ob, or a unique key that is taken.`:"";return{text:`Retried ${Ro(s,"failed")}.${r}`,bad:s===0}};return l`<${Je} verb="Retry ${Ro(n,"failed")}" style="small primary" act=${o} />`}var rl=({state:e,waits_for:t})=>e==="delayed"&&!!t;function Tf({state:e,attempts:t,awaits:n,last_attempt:o,history:s,waits_for:r}){if(e!=="delayed")return xt[e];if(r)return r==="name_pause"?"Paused":"\
Waiting";if(n&&Xt(n))return"Backing off";if(n)return n.kind==="sleep"?"Sleeping":"Waiting";let a=o??s?.at(-1);return a?.outcome==="postponed"?"Waiting":a||t>0?"Backing off":"Scheduled"}function qn({label:e,of:t,style:n,...o}){return We()?l`<button class=${n} aria-label="${e} ${t}" onClick=${()=>Vn(r=>l`<${og} ...${o} close=${r} />`)}>${e}</button>`:null}function og({title:e,verb:t,act:n,
children:o,close:s}){let[r,a]=j(!1),[i,c]=j("");async function f(d){if(d.preventDefault(),r)return;let m=d.target,h=Object.fromEntries([...new FormData(m)].map(([$,w])=>[$,String(w).trim()]));a(!0);try{
let $=await n(h);io(typeof $=="string"?{text:$}:$),m.isConnected&&s()}catch($){let w=Me(rt($).message);m.isConnected?c(w):io({text:w,bad:!0})}a(!1),lo()}return l`<form onSubmit=${f}>
		<h2 id="question">${e}</h2>
		${o}
		${i&&l`<div role="alert"><${U} tone="bad">${i}<//></div>`}
		<div class="actions">
			<button type="button" onClick=${s}>Cancel</button>
			<button class="primary" aria-disabled=${r}>${t}</button>
		</div>
	</form>`}function wn({label:e,children:t}){return l`<label class="field"><span>${e}</span>${t}</label>`}var sg=[60,300,900,3600,4*3600,12*3600,86400,7*86400];function Fo({endless:e}){let[t,n]=j(e?"0":
"900");return l`<${wn} label="How long">
		<select name="for" value=${t} onChange=${s=>n(s.currentTarget.value)}>
			${e&&l`<option value="0">Until it is resumed</option>`}
			${sg.map(s=>l`<option value=${s}>${Oe(s)}</option>`)}
		</select>
	<//>`}function Of({state:e,stopping:t,awaits:n,step_count:o}){return o!==void 0&&e!=="completed"&&!t&&n?.kind!=="children"}function Ja({job:{id:e,queue:t,awaits:n},label:o,style:s}){let r=n?.kind==="signal"?
n.name:"";async function a({name:i,value:c}){let f=i===r.replace(/[\r\n]/g,"").trim()?r:i,d=await $e("POST",oe("queues",t,"signals"),rg(e,f,c));return d.duplicate?`The job has the signal \u201C${f}\u201D a\
lready, and keeps its first value.`:d.woken?`The signal \u201C${f}\u201D has woken the job.`:`The job does not wait for \u201C${f}\u201D now. It keeps the signal until it does.`}return l`<${qn} label=${o} of="to job ${e}" style=${s} title="Signal job ${e}"
			verb="Send" act=${a}>
		<${wn} label="Name">
			<input name="name" required defaultValue=${r} autocomplete="off" autocapitalize="off" />
		<//>
		<${wn} label="Value as JSON (optional)">
			<textarea name="value" rows="3" placeholder="true" spellcheck=${!1} autocapitalize="off"></textarea>
		<//>
		<p class="muted">The first signal of a name counts. It cannot be taken back.</p>
	<//>`}function rg(e,t,n){let o=n||"true";try{JSON.parse(o)}catch{throw new Hn(400,'The value is not JSON. Write it like 42, "a text" or {"by": "post"}.')}return`{"job":${JSON.stringify(e)},"name":${JSON.
stringify(t)},"value":${o}}`}function Ga({steps:e,step_count:t=0}){return e?nr(e).length>0||e.some(n=>n.children):t>0}function Mf({job:e,retry:t,style:n}){let{id:o,steps:s}=e,r=Eu(nr(s??[])),a=r?l`<bdi>${r}</bdi>`:
"all that it has finished",i=rr(e)?"Retry with failed children\u2026":"Retry\u2026",c=s?.some(f=>f.children)?"All children and other jobs":"Jobs";return l`<${qn} label=${i} of="job ${o}" style=${n} title="Retry job ${o}?" verb="Retry"
			act=${f=>t(f.route)}>
		<div class="options" role="radiogroup" aria-label="Where it begins">
			<label class="option">
				<input type="radio" name="route" value="retry" defaultChecked />
				<b>From the failed step</b>
				<span class="muted">
					It skips ${a}. The step that failed runs again, and then the rest. ${df(e)}
				</span>
			</label>
			<label class="option">
				<input type="radio" name="route" value="restart" />
				<b>From the start</b>
				<span class="muted">
					It repeats ${a}. ${c} that a step has pushed are pushed again. Only signals are kept.
				</span>
			</label>
		</div>
	<//>`}function Pf({kind:e,name:t}){let n=Xt({kind:e,name:t});return n?["End the back-off now?",`The step \u201C${n.step}\u201D gets its next try.`,"Cancel"]:e==="sleep"?["End the sleep now?",`The sle\
ep \u201C${t}\u201D ends, and the job goes on.`,"Cancel"]:["Time out the wait now?",`The wait for \u201C${t}\u201D times out. The job goes on without that signal, and refuses it if it comes.`,"Cancel"]}var lg={ready:"calm",delayed:"calm",reserved:"accent",failed:"bad",completed:"good"};function ll({job:e}){let{state:t,stopping:n,stopped:o,worker:s}=e;return n||o?l`<${fe} tone="warn">${o?"Stopped":"S\
topping"}<//>`:hs(s)?l`<${fe} tone="calm">Starting<//>`:l`<${fe} tone=${lg[t]}>${Tf(e)}<//>`}function Cf({job:e,onGone:t}){let{id:n,queue:o,stopped:s}=e,r=async()=>(t(Be(await $e("POST",oe("queues",o,
"jobs",n,"rerun")))),{text:"It runs again, as a new job."}),a=s?"It starts from the beginning, and repeats what it did before it was stopped.":"It is completed, and will do all its work a second time.\
 It also counts again for a batch or a chain.",i=Ga(e)?" All its steps run again, and push their jobs again. It keeps its signals.":"";return l`<${Je} verb="Run again" act=${r} ask=${[`Run job ${n} ag\
ain?`,a+i,"Cancel"]} />`}function al({job:e,inRow:t,onGone:n}){let{id:o,queue:s,state:r,stopping:a,awaits:i}=e,c=r==="reserved"&&Ao(e.worker),f=ff(e)>0,d=async(V="retry")=>{let q=await $e("POST",oe("q\
ueues",s,"failed",o,V));return n?.(Be(q)),{text:"Retried as a new job.",href:n?void 0:Be(q)}},m=async()=>{let V={time_out_waits:i?.kind==="signal"};return await $e("POST",oe("queues",s,"jobs",o,"run"),
V),e.predecessor?{text:"The job is due, and runs once the job before it has ended."}:{text:"The job is ready, and runs when a worker is free."}},h=async()=>(await $e("DELETE",oe("queues",s,r==="failed"?
"failed":"jobs",o))).stopping?{text:`The job was asked to stop.${c?` ${Ia(c)}`:""}`}:(n?.(),{text:f?"Deleted the job. Its unfinished children are being cancelled.":"Deleted the job."}),$=t?`job ${o}`:
void 0,w=t?"small":"primary",y=r==="reserved"?"Stop":"Delete",k=c?`It is not tried again. ${Ia(c)}`:"It is interrupted, and not tried again.",O=r==="reserved"?k:"This cannot be undone.",x=Ga(e)?l`<${Mf} job=${e} style=${w} retry=${d} />`:
l`<${Je} verb="Retry" of=${$} style=${w} act=${d} />`,C=i?.kind==="signal",S=r==="delayed"&&!rl(e)&&i?.kind!=="children"&&!(C&&t);return l`${r==="failed"&&x}
		${C&&l`<${Ja} job=${e} label=${t?"Signal\u2026":"Send a signal\u2026"} style=${w} />`}
		${S&&l`<${Je} verb=${C?"Time out the wait":"Run now"} of=${$}
			style=${C?"":w} act=${m} ask=${i?Pf(i):void 0} />`}
		${!C&&!t&&Of(e)&&l`<${Ja} job=${e} label="Send a signal…" />`}
		${c&&!t&&l`<${el} job=${e} worker=${c} />`}
		${r!=="completed"&&!a&&l`
			<${Je} verb=${f?`${y} and cancel children`:y} of=${$} style=${t?"plain":""}
					act=${h} ask=${[`${y} job ${o}?`,`${O} ${pf(e)}`]}>
				${t?l`<${zt} name="delete" />`:void 0}
			<//>
		`}`}var ag=262144,Nf=String.raw`"((?:[^"\\]+|\\u\w{4}|\\[^u])*)`,ig=new RegExp(String.raw`^\{"uuid":.*?"data":\{"commandName":"[^"]*","command":${Nf}`),cg=new RegExp(String.raw`^\{"messenger":1,"(php|body|base64)":${Nf}`),
ug=new RegExp("^(?:connection|queue|delay|afterCommit|middleware|chained|chain(?:Connection|Queue|CatchCallbacks)|batchId|messageGroup|deduplicator|debounceOwner|uniqueLockOwner|tries|timeout|backoff|\
maxExceptions|pogodHandle)$"),fg=/^Illuminate\\.*\\SendQueued(Mailable|Notifications)$/,dg=/^\{"message":\{.*"(textCharset|htmlTemplate)":/,pg=new Map([["Symfony\\Component\\Mime\\Email",["text","","h\
tml","","attachments"]],["Symfony\\Bridge\\Twig\\Mime\\TemplatedEmail",["htmlTemplate","textTemplate","context"]]]);function Ya(e){let t=e.slice(0,ag),n=ig.exec(t)?.[1];if(n)return hg(Qa(n));let[,o,s=""]=cg.
exec(t)??[];if(s.startsWith("TzozNjpc"))return{kind:"literal",text:"binary",heading:[]};if(o==="body")return $g(Qa(s));let r=Jn(La(Qa(s)),"message");return r?.text!=="Symfony\\Component\\Mailer\\Messenge\
r\\SendEmailMessage"?r:wg(Jn(r,"message")??r)}function Ef(e,t=[]){let n=Ya(e);return n?.heading?ps(Za(mg(n.heading,t))):n?ps(n):e.startsWith('{"messenger":1,')?"":ps(co(e))}var Af=e=>e.filter(([t,n])=>/^(to|cc|bcc|subject)$/.
test(t)||Rf(n));function mg(e,t){let n=t.filter(o=>o.startsWith("to:")).map(o=>o.slice(3));return n.length===0||e.some(([o])=>o==="to")?e:[["to",{kind:"string",text:n.join(", ")}],...e]}var $g=e=>dg.test(
e)?{...co(e),heading:[]}:co(e),Qa=e=>Jn(co(`["${e}"]`),"0")?.text??"",Za=e=>({kind:"object",text:"",members:e}),Ka=(e=[])=>e.filter(([,{kind:t,text:n,members:o}])=>t==="literal"?n!=="null":n!==""||o?.
length!==0);function hg(e){if(e.startsWith("eyJpdiI6"))return{kind:"literal",text:"encrypted"};let t=La(e);if(!t?.members)return;let n=_g(t),o=Za(n.map(([s,r])=>[s,gg(r)]));return fg.test(t.text)?{...o,
heading:Af(n)}:o}var Rf=({kind:e,text:t})=>e==="object"&&t.endsWith("\\ModelIdentifier"),gg=e=>Rf(e)?{kind:"literal",text:Zs(e)}:e,bg=([e,{text:t}])=>ug.test(e)||e==="job"&&t==="null";function _g(e){let{
text:t,members:n=[]}=e,o=s=>Ka(Jn(e,s)?.members);switch(t){case"Illuminate\\Mail\\SendQueuedMailable":return o("mailable");case"Illuminate\\Broadcasting\\BroadcastEvent":return o("event");case"Illumin\
ate\\Notifications\\SendQueuedNotifications":return[...o("notification"),...n.filter(([s])=>/^(notifiables|channels)$/.test(s))];case"Illuminate\\Events\\CallQueuedListener":{let s=o("data");return s.
length===1&&s[0][1].members?Ka(s[0][1].members):s}}return n.filter(s=>!bg(s))}function wg(e){let n=(Jn(Lf(e),"headers")?.members??[]).map(([a,i])=>[a,{kind:"string",text:qf(i).join(", ")}]),o=pg.get(e.
text),s=o?Ka(e.members).map(([a,i])=>[o[Number(a)],i]):[["message",e]],r=Af(n).filter(([,{text:a}])=>a);return{...Za([...n,...s.filter(([a])=>a)]),heading:r}}function Lf(e){let t=Jn(e,"0");if(t?.text===
"Symfony\\Component\\Mime\\Header\\Headers")return t;let n=e.members?.findLast(([,{kind:o}])=>o==="list");return n&&Lf(n[1])}function qf({members:e=[]}){return e.flatMap(([t,n])=>n.kind==="string"&&/^(value|address|date|\d+)$/.
test(t)?[n.text]:qf(n))}function Ff({job:{payload:e,payload_bytes:t},kept:n}){let[o,s]=j(!1),[r,a]=j(!1),i=Ve(()=>Ya(e),[e]),c=Ve(()=>i&&!r?i:co(e),[e,r]),f=l`${n<t?`the first ${Yt(n)} of ${Yt(t)}`:Yt(t)}
		${i&&!o&&l`
			<button class="link" onClick=${()=>a(!r)}>${r?"Job data":"Whole payload"}</button>
		`}
		<button class="link" onClick=${()=>s(!o)}>${o?"Show as a tree":"Show as text"}</button>`;return l`<${L} title="Payload" aside=${f}>
		${n<t&&l`<${U} tone="calm">The rest was not kept, so this job cannot run again as it is.<//>`}
		${o?l`<${No} label="Payload">${e}<//>`:l`<div class="tree"><${Lo} key=${r} value=${c} /></div>`}
	<//>`}function Df({text:e}){let t=Ve(()=>Vr(e),[e]);return l`<${L} title="Result">
		${er(e)?l`<p class="inside muted">It is encrypted. Only the application can read it.</p>`:l`<div class="tree"><${Lo} value=${t} /></div>`}
	<//>`}function If({job:{queue:e,id:t,worker:n},take:o}){if(hs(n))return null;let s=oe("queues",e,"jobs",t),r=!!Ao(n);return l`<div class="running">
		<${Sg} path="${s}/output" remote=${r} />
		${!r&&l`<${yg} path="${s}/stack" take=${o} />`}
	</div>`}function Xa(){return l`<p class="muted">Nothing was logged to pogod.</p>`}function yg({path:e,take:t}){let[n,o]=j(Number(t)),[s,r]=j({request:0});It(()=>{if(n===0)return;let h=new AbortController;
return Nn(e,h.signal).then($=>r({request:n,stack:$}),$=>h.signal.aborted||r({request:n,problem:rt($).message})),()=>h.abort()},[e,n]);let{stack:a,problem:i}=s,c=s.request!==n,f=i??a?.unavailable,m=l`<button class="small" aria-disabled=${c} onClick=${()=>c||
o(n+1)}>
		${s.request===0?"Show the stack":"Look again"}
	</button>`;return l`<${L} title="Where it is now" aside=${m}>
		<div class="inside" aria-live="polite" aria-busy=${c}>
			${s.request===0&&l`<p class="muted">
				${c?"Asking its process\u2026":"Its PHP stack shows the line. The job is not disturbed."}
			</p>`}
			${f&&l`<${U} tone="warn">There is no stack: ${f}.<//>`}
			${a&&!f&&l`<${vg} stack=${a} />`}
		</div>
		${a&&!f&&l`<${kg} stack=${a} />`}
	<//>`}var Wf=({file:e})=>e!==""&&!e.includes("/vendor/");function vg({stack:{frames:e,at:t,approximate:n}}){let o=e.find(Wf)??e.find(({file:r})=>r),s=o&&l`${o===e[0]?" at ":", called from "}
		<b><bdi>${o.file.split("/").at(-1)}</bdi>, line ${o.line}</b>`;return l`<p class="place">In <code>${e[0].function}</code>${s}</p>
		<p class="muted">Seen <${ie} at=${t} />.${n&&" The job may be further on than this line."}</p>`}function kg({stack:{frames:e,cut:t}}){return l`<div class="inside"><div class="frames" tabindex="0" role="group" aria-label="Stack">
		<ol>
			${e.map(n=>l`<li class=${Wf(n)?"own":""}>
				<bdi>${n.function}</bdi>
				${n.file&&l`<bdi class="muted">${n.file}:${n.line}</bdi>`}
			</li>`)}
		</ol>
		${t&&l`<p class="muted">The outer frames are left out.</p>`}
	</div></div>`}var xg=8;function Sg({path:e,remote:t}){let{data:n,problem:o}=B(e,ge),s=n?.output.replace(/\x1b\[[\d;]*m/g,"").trimEnd(),r=ue(null),a=ue(!0);xe(()=>{a.current&&r.current?.scrollTo(0,r.current.
scrollHeight)},[s]);let i=()=>{let{scrollHeight:m=0,scrollTop:h=0,clientHeight:$=0}=r.current??{};a.current=m-h-$<xg},c=!(t&&n?.running)&&n?.unavailable,f=n?c&&`No output can be shown: ${c}`:o?.message,
d=f?l`<p class="muted">${Me(f)}</p>`:n&&l`<${Xa} />`;return l`<${L} title="Output so far"><div class="inside">
		${s?l`<pre ref=${r} onScroll=${i} tabindex="0" role="group"
				aria-label="Output so far">${s}</pre>`:d}
	</div><//>`}function Bf({job:e}){let t=yf(e,lt());if(t.length===0)return null;let[n,o]=[t.filter(qo),t.filter(i=>!qo(i))],s=n.filter(i=>i.unsure),r=nl(n.filter(i=>!i.unsure),o,s),[a]=za(t);return l`<${L} title="Steps"><div class="bars">
		${n.length>1&&l`<p class="longest">
			<span class="muted">Longest: </span>
			${a.name?l`<${Et} name=${a.name} />`:l`<${zf} of=${a} />`}
			<span>, </span><b>${jf(a)}</b>
		</p>`}
		<${ol} scale=${r}><span>${Se(r.from)}</span> <span>+ ${ae(un(r))}</span><//>
		<ol aria-label="Steps">
			${vf(t).map(i=>l`
				<${i.length>1?Tg:Hf} key=${i[0].key} spans=${i} span=${i[0]} scale=${r} />
			`)}
		</ol>
		<p class="muted key-to-bars">
			${r.shortened.length>0&&"Where the line is dotted, time is drawn shorter. "}
			${s.length>0&&"A time with \u201Cup to\u201D includes the wait for a worker."}
		</p>
	</div><//>`}function Hf({span:e,scale:t}){let n=[Og(e),!qo(e)&&"idle",e.open&&"open"].filter(Boolean).join(" ");return l`<li class="span">
		<span class="what"><${zf} of=${e} /></span>
		<${ir} scale=${t} of=${e} style=${n} />
		<span class="took">${jf(e)}</span>
	</li>`}function Tg({spans:e,scale:t}){let[n,o]=j(!1),s={from:e[0].from,to:Math.max(...e.map(({to:r})=>r))};return l`<li class="span">
			<span class="what">
				<button class="link" aria-expanded=${n} onClick=${()=>o(!n)}>
					${n?"Fold":"Unfold"} ${W(e.length,"step")}
				</button>
			</span>
			<${ir} scale=${t} of=${s} style="calm many" />
			<span class="took muted">${ae(un(s))} in all</span>
		</li>
		${n&&e.map(r=>l`<${Hf} key=${r.key} span=${r} scale=${t} />`)}`}function Og(e){return e.failed?"bad":e.open?"accent":e.step?.timed_out?"warn":qo(e)?"good":"calm"}function jf(e){let{kind:t,open:n,unsure:o,
step:s,from:r}=e;if(t==="signal"&&!s?.started_at)return"no wait";if(!n)return`${o?"up to ":""}${ae(o?un(e)||.001:un(e))}`;let a=(t==="sleep"||t==="backoff")&&s?.until;return`${Oe(un(e))} ${a?`of ${ae(
N(a)-r)}`:"so far"}`}function zf({of:{kind:e,name:t,step:n,attempt:o}}){let s=l`<${Et} name=${t} />`,r=i=>l`${s} <span class="muted">${i}</span>`;if(e==="running")return l`<b>Running now</b>`;if(o){let[
i]=ms($s(o));return t?r(`threw in attempt ${o.attempt}`):l`<b>Attempt ${o.attempt}</b> <span class="muted">${i}</span>`}if(n?.children){let i=ye({step:t,state:"",from:""});return r(l`<a href=${i}>children: ${_s(
n.children)}</a>`)}if(e==="signal")return r(n?.timed_out?"signal, timed out":"signal");if(e!=="step")return r(e==="sleep"?"sleep":"back-off");let a=n&&Xt(n);return a?r(`try ${a.number} failed`):s}var Mg=65536,Pg=262144,Cg=256;function Vf({payload:e,state:t,progress:n,result:o="",steps:s=[]}){return e.length+o.length>Mg?t==="reserved"&&n?Te:Ue*4:s.reduce((a,i)=>a+Cg+(i.result?.length??0),0)<=Pg?
ge:t==="ready"||t==="reserved"?Te:Ue}function Uf({params:e}){let{queue:t="",id:n="",stack:o}=e,[s,r]=j(ge),a=B(oe("queues",t,"jobs",n),s),i=ds(),{data:c,problem:f}=a,d=Ve(()=>new Blob([c?.payload??""]).
size,[c?.payload]);if(c&&Vf(c)!==s&&r(Vf(c)),!c||f?.status===404){let O=l`<${L}>
			<${se} title="This job is no longer here">
				It was deleted, or completed and not kept.
				See <a href=${E("jobs",{queue:t})}>the other jobs of ${t}</a>.
			<//>
		<//>`;return l`<${be} title="Job ${n}" above=${["Jobs",E("jobs")]} />
			${f?.status===404?O:l`<${ne} of=${a} />`}`}let m=E("jobs",{queue:t,state:c.state}),h=[c.stopped?`Jobs of ${t}`:`${xt[c.state]} in ${t}`,m],$=l`<${ll} job=${c} />`,w=d>=c.payload_bytes,y=location.hash,
k=O=>{location.hash===y&&Po(O??m)};return l`<${be} title=${c.name||`Job ${c.id}`} above=${h} badge=${$}>
			<${al} job=${c} onGone=${k} />
			${c.state==="completed"&&w&&l`<${Cf} job=${c} onGone=${k} />`}
		<//>
		${c.id!==n&&l`<${U} tone="calm">
			Job <code>${n}</code> was retried. This is its newest job, <code>${c.id}</code>.
		<//>`}
		${c.dead_letter&&l`<${U} tone="calm">
			pogod has pushed this job to report a failed job. Its payload says which one.
		<//>`}
		${c.parent&&l`<${U} tone="calm">
			<${sl} parent=${c.parent} />, in its step <${Et} name=${c.parent.step} />.
		<//>`}
		${c.awaits&&l`<${U} tone="calm"><${ar} awaits=${c.awaits} /> <${Ba} job=${c} />.<//>`}
		${c.state==="delayed"&&!c.awaits&&c.due_at&&l`<${U} tone="calm">
			${Yu(c)} ${Se(N(c.due_at))} (<${ie} at=${c.due_at} />).
		<//>`}
		<${cf} job=${c} />
		${c.state==="failed"&&l`<${gf} job=${c} />`}
		${c.progress&&l`<${L} title=${c.state==="reserved"?"Progress":"Last progress"}>
			<div class="inside"><${Rn} of=${c.progress} running=${c.state==="reserved"} /></div>
		<//>`}
		${c.result&&l`<${Df} text=${c.result} />`}
		${c.state==="reserved"&&l`
			<${If} key="${c.id} ${c.reserved_at}" job=${c} take=${!!o} />
		`}
		<${Bf} key=${c.id} job=${c} />
		<${Sf} job=${c} params=${e} />
		<div class="job">
			<${L} title="History"><${Ag} job=${c} nameOf=${i} /><//>
			<div class="stack">
				<${Ff} job=${c} kept=${d} />
				<${L} title="Details"><${Ng} job=${c} /><//>
			</div>
		</div>`}function Ng({job:e}){let t=e.state==="reserved"&&Xr(Ao(e.worker));return l`<${Zt} rows=${[["Id",l`<code>${e.id}</code>`],["Retry of",e.original_id!==e.id&&l`<code>${e.original_id}</code>`],[
"Payload",e.payload_corrected&&"corrected by an admin"],["Job class",e.name&&l`<a href=${E("name",{name:e.name})}><${ot} name=${e.name} /></a>`],["Queue",l`<a href=${E("queue",{name:e.queue})}>${e.queue}</a>`],
["Group",e.group&&l`
			<a href=${E("jobs",{queue:e.queue,group:e.group})}><bdi>${e.group}</bdi></a>
		`],["Supervisor",t&&l`
			<a href=${E("workers",{match:t})}><bdi>${t}</bdi></a>
		`],["Tags",e.tags.length>0&&l`<div class="tags"><${hu} tags=${e.tags} /></div>`],["Priority",e.priority],[e.original_id===e.id?"Attempts":"Attempts of this retry",Gr(e)],["At most once",e.at_most_once&&
"yes"],["Time-out",e.timeout&&ae(e.timeout)],["Back-off",Gu(e).map(ae).join(", ")],["Expires",e.expires_at&&l`<${ie} at=${e.expires_at} />`],["Unique key",e.unique_key]]} />`}var[Jf,Eg]=[-1/0,1/0];function Ag({
job:e,nameOf:t}){let{trail:n=[],steps:o=[],awaits:s}=e,r={nameOf:t,steps:o},a=(d,m)=>[d.id===e.original_id?Jf:N(d.pushed_at),l`<${qg} key=${d.id} job=${e} of=${d} before=${m} />`],i=[...il(e.trail_omitted,
"earlier job"),...n.flatMap((d,m)=>[a(d,n[m-1]),...Fg(d,r)]),a(e,n.at(-1)),...Rg(e,r)],c=o.filter(({kind:d,name:m})=>d!==s?.kind||m!==s.name),f=Au(c,i.map(([d])=>d));return l`<ol class="timeline">
		${f.flatMap((d,m)=>[d[0]&&l`<${hf} key="${d[0].kind} ${d[0].name}" steps=${d} />`,i[m]?.[1]])}
	</ol>`}function il(e,t){return e>0?[[Jf,l`<${Vt} title="${W(e,t)}, not kept" />`]]:[]}function Rg(e,t){let{history:n,state:o,ended_at:s}=e,r=o==="failed",a=[];for(let[i,c]of Qr(e).entries()){let f=Kr(
n,i),d=f?void 0:n[i-1]?.ended_at??e.pushed_at,m=i===n.length-1;a.push(...il(f,"earlier attempt"),[N(c.ended_at),l`
			<${Qf} key="${e.id} ${i}" ...${t} open=${m} after=${d} attempt=${c}
				saidAbove=${m&&r&&c.reason===e.reason} />
		`])}return r&&s&&a.push([N(s),l`<${Vt} title="The job failed" at=${s} tone="bad" />`]),[...a,[Eg,l`<${Lg} job=${e} nameOf=${t.nameOf} />`]]}function Lg({job:e,nameOf:t}){let{state:n,awaits:o}=e;if(o){
let s=e.steps?.find(({kind:a,name:i})=>a===o.kind&&i===o.name)?.started_at,r=l`<span class="muted"><${ar} awaits=${o} /></span>`;return l`<${Vt} title=${r} at=${s} tone="accent">
			<p class="muted"><${Ba} job=${e} /></p>
			${e.children&&l`<${Ha} name=${o.name} counts=${e.children} />`}
		<//>`}return n==="ready"||e.waits_for?l`<${Vt} title="Waits for ${bs(e.waits_for)}" tone="accent" />`:n==="delayed"?l`<${Vt} title="Due" at=${e.due_at} tone="accent" />`:hs(e.worker)?l`<${Vt} title="A remote worker is about to start it" tone="accent" />`:
n==="reserved"&&l`
		<${Vt} title="Attempt ${e.attempts} is running" at=${e.reserved_at} tone="accent">
			<p class="muted">
				for ${at(e.reserved_at??e.pushed_at)}, in ${Gf(e.worker,e.reserved_by,t)}
			</p>
			${e.lease_ends_at&&l`<p class="muted">
				Its lease ends <${ie} at=${e.lease_ends_at} />. A remote worker’s stack is unavailable.
			</p>`}
		<//>
	`}function Gf(e,t,n){let o=Ao(e);return o?l`the remote worker <bdi>${o}</bdi>`:`${e} on ${n(t)}`}function qg({job:e,of:{id:t,pushed_at:n},before:o}){let s=l`as job <code>${t}</code> `;if(t===e.original_id)
return l`<${Vt} title="Pushed" at=${n}>
			<p class="muted">${t!==e.id&&s}<${Yr} origin=${e.origin} /></p>
		<//>`;let r=!o||o.outcome==="failed"?"Retried":"Run again";return l`<${Vt} title=${o?.corrected?`${r} with a corrected payload`:r} at=${n} tone="accent">
		<p class="muted">${s}</p>
	<//>`}function Fg(e,t){let{history:n,reason:o}=e,s=n.at(-1)?.reason.startsWith(o),r=[];for(let[a,i]of n.entries()){let c=Kr(n,a);r.push(...il(c,"attempt"),[N(i.ended_at),l`
			<${Qf} key="${e.id} ${a}" ...${t} open=${!1} attempt=${i}
				after=${c?void 0:n[a-1]?.ended_at??e.pushed_at} />
		`])}return r.push(...il(Kr(n,n.length,e.attempts),"attempt")),e.outcome==="failed"&&r.push([N(e.ended_at),l`<${Vt} title="The job failed" at=${e.ended_at} tone="bad">
			${!s&&l`<${Ln} text=${o} />`}
		<//>`]),r}function Qf({attempt:e,after:t,open:n,saidAbove:o,nameOf:s,steps:r}){let a=Ve(()=>$s(e),[e.ended_at,e.reason,e.output]),[i,c]=ms(a),f=ae(N(a.ended_at)-N(a.started_at)),d=a.outcome==="postp\
oned"&&", and spent no attempt",m=d?Qu(a,r):`Attempt ${a.attempt} ${i}`,h=t&&!r.some($=>$.started_at)?N(a.started_at)-N(t):0;return l`<${Vt} title=${m} at=${r.length?a.ended_at:a.started_at} tone=${c}>
		<p class="muted">
			${h>=1&&`began ${Oe(h)} later, `}ran ${f} in ${Gf(a.worker,a.node,s)}${d}
		</p>
		${!d&&a.outcome!=="acked"&&l`<${Dg} attempt=${a} steps=${r} />`}
		${!o&&l`<${Ln} text=${a.reason} line=${a.own_line} open=${n} />`}
		<${gs} text=${a.output} open=${n} />
		${n&&!d&&!e.output&&l`<${Xa} />`}
	<//>`}function Dg({attempt:e,steps:t}){if(e.failed_step)return l`<p>The step <${Et} name=${e.failed_step} /> has thrown.</p>`;let n=Ku(e,t);return n&&l`<p class="muted">The last finished step was <${Et} name=${n.
name} />.</p>`}function uo(e){let[t,n]=j(!1),o=B(e?le("jobs/reasons",e):"",t?300:Te);return It(()=>n(o.data?.complete===!1&&!o.problem),[o.data,o.problem]),o}function fo({polled:e,filter:t,most:n=6}){let[o,s]=j(!1),
{reasons:r=[],complete:a=!0,other:i=0}=e.data??{},c=[{title:"Reason",cell:({key:d,label:m})=>l`<a class="row two-lines whole" title=${En(m)}
					href=${E("jobs",{state:"failed",...t,reason:d})}>
				${cs(m)||"No reason was given"}
			</a>`},{title:"Latest",style:"number w8 medium muted",cell:d=>l`<${ie} at=${d.newest_at} />`},{title:"Jobs",style:"number w6",cell:d=>l`<b class="bad">${M(d.count)}</b>`}],f=r.length>n&&l`<button class="link" onClick=${()=>s(
!o)}>
		${o?"Show fewer":`Show all ${W(r.length,"reason")}`}
	</button>`;return l`<${L} title="Failures by reason" aside=${a?f:"Still counting\u2026"}>
		${!e.data&&l`<${ne} of=${e} />`}
		${e.data&&r.length===0&&a&&l`<${se} title="No failed jobs">
			A job that has used up its attempts is kept here, until you retry or delete it.
		<//>`}
		${r.length>0&&l`
			<${_e} label="Failures by reason" columns=${c} rows=${o?r:r.slice(0,n)}
				id=${d=>d.key} />
		`}
		${i>0&&l`<footer>And ${W(i,"job")} with rarer reasons.</footer>`}
	<//>`}var Ig=["reasons","messages","names","queues"],Wg=1e3,Bg=5,Kf=()=>({reasons:new Map,messages:new Map,names:new Map,queues:new Map});function Yf(e,t){for(let n of Ig){let o=e[n];for(let{text:s,count:r}of t[n])
(o.has(s)||o.size<Wg)&&o.set(s,(o.get(s)??0)+r)}}function Zf({messages:e,reasons:t}){let[n=""]=(e.size===1?e:t).keys();return En(n)}function Xf({contents:e,total:t,ofGroup:n}){let o=a=>En(a)||"No reas\
on was given",[s,r]=n?["Messages",e.messages]:["Reasons",e.reasons];return l`<div class="contents" tabindex="0" role="group" aria-label="What these jobs are">
		<${ei} title="Queues" shares=${e.queues} total=${t} show=${String} />
		<${ei} title="Job classes" shares=${e.names} total=${t}
			show=${a=>a||"No class"} />
		<${ei} title=${s} shares=${r} total=${t} show=${o} />
	</div>`}function ei({title:e,shares:t,total:n,show:o}){if(t.size===0)return null;let s=[...t].sort((a,i)=>i[1]-a[1]).slice(0,Bg),r=s.reduce((a,[,i])=>a-i,n);return l`<h3>${e}</h3>
		<ul>
			${s.map(([a,i])=>l`<li><b>${M(i)}</b> <bdi>${o(a)}</bdi></li>`)}
			${r>0&&l`<li class="muted"><b>${M(r)}</b> <span>more</span></li>`}
		</ul>`}function cl(e){return e?{failed:"Failed",completed:"Ended"}[e]??"Pushed":"Ended or pushed"}var ed=e=>/^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)$/.test(e)&&!isNaN(N(e));function td(e){return e.trim().
toLowerCase()==="reload"?"PHP's last reload":e.trim().toLowerCase()==="previous-reload"?"PHP's reload before the last":ed(e)?Se(N(e)):/^\d{4}[-/]/.test(e)?/(?:Z|UTC|GMT|:\d\d\s*[+-][\d:]+)$/i.test(e)?
e:`${e} UTC`:/^[\d.]+$/.test(e)?`${e} s ago`:`${e} ago`}var Hg=[["","Any time"],["reload","Since PHP reloaded"],["1h","1 hour"],["24h","24 hours"]];function nd({filter:e,reloadedAt:t,hasRemote:n}){let{
since:o="",before:s,state:r}=e,a=`This node last reloaded or started on ${Se(N(t))}`,i=Hg.filter(([f])=>f!=="reload"||!n),c=()=>Vn(f=>l`<${jg} filter=${e} close=${f} />`);return l`<div class="period">
		<div class="choice" role="group" aria-label="${cl(r)} when">
			${i.map(([f,d])=>l`<a href=${ye({since:f,before:""})}
				title=${f==="reload"?a:void 0} aria-current=${f===o&&!s}>${d}</a>`)}
		</div>
		<button class="link" onClick=${c}>Other times…</button>
		${o==="reload"&&l`<a href=${ye({since:"previous-reload"})}>Since the reload before</a>`}
	</div>`}function ti(e=""){if(!ed(e))return"";let t=new Date(e);return new Date(t.getTime()-t.getTimezoneOffset()*6e4).toISOString().slice(0,16)}function jg({filter:e,close:t}){function n(s){s.preventDefault();
let r=new FormData(s.target),a=i=>r.get(i)?new Date(String(r.get(i))).toISOString():"";t(),ao(ye({since:a("since"),before:a("before")}))}let o=ti(new Date().toISOString());return l`<form onSubmit=${n}>
		<h2 id="question">${cl(e.state)} when?</h2>
		<${wn} label="Since">
			<input type="datetime-local" name="since" max=${o} defaultValue=${ti(e.since)} />
		<//>
		<${wn} label="Before">
			<input type="datetime-local" name="before" max=${o} defaultValue=${ti(e.before)} />
		<//>
		<p>Times are in ${Intl.DateTimeFormat().resolvedOptions().timeZone}. An empty field sets no limit.</p>
		<div class="actions">
			<button type="button" onClick=${t}>Cancel</button>
			<button class="primary">Show jobs</button>
		</div>
	</form>`}var od={state:"State",queue:"Queue",q:"Search",id:"Id",name:"Class",name_contains:"Class contains",unnamed:"Class",tag:"Tag",group:"Group",text:"Payload contains",error:"Error contains",reason:"Reason",
dead_letter:"Failure notices",awaits_signal:"Waits for a signal",since:"since",before:"before"},sd={...Object.fromEntries(Object.keys(od).map(e=>[e,null])),state:Object.keys(xt),unnamed:["1","true"],dead_letter:[
"1"],awaits_signal:["0"]};function rd(e){return e.id?e:{dead_letter:"0",...e}}function ul(e,t){return Object.entries(od).filter(([n])=>e[n]).map(([n,o])=>{let s=e[n];if(n==="since"||n==="before")return{
key:n,label:`${cl(e.state)} ${o}`,value:td(s)};if(n==="dead_letter"||n==="awaits_signal")return{key:n,label:o,value:s==="0"?"left out":"only these"};let r=xt[s];return{key:n,label:o,value:{state:r,unnamed:"\
none",reason:t||`group ${s}`}[n]??s}})}function ni(e){let t=["state","queue","name","name_contains","unnamed","reason","dead_letter","since","before"];return Object.keys(e).every(n=>t.includes(n))}var dl={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",effect:"Each becomes a new job in its queue. One with steps goes on from its failed step, or failed children.",skips:", had a uni\
que key that is taken, or had a parent that has gone on"},zg={...dl,effect:"Each becomes a new job in its queue. One with steps repeats them all, and pushes their jobs again.",options:{from_start:"tru\
e"}},pl={path:"jobs/run",verb:"Run",doing:"Making ready",done:"Made ready",effect:"Their delay, back-off or sleep ends now. A wait for a signal, other jobs or a paused class goes on.",skips:", or wait\
ed for a signal, other jobs or a paused class",options:{time_out_waits:"false"}},Vg={...pl,effect:"Their delay, back-off or sleep ends now. Each wait for a signal times out, and its job then refuses t\
he signal. A wait for other jobs or a paused class goes on.",danger:!0,skips:", or waited for other jobs or a paused class",options:{time_out_waits:"true"}},fl={path:"jobs/delete",verb:"Delete",doing:"\
Deleting",done:"Deleted",effect:"This cannot be undone. Their unfinished children are cancelled.",danger:!0},Ug={...fl,effect:"This cannot be undone. Their unfinished children go on."},Jg={...fl,verb:"\
Stop",doing:"Stopping",done:"Stopped",effect:`They are interrupted, and not tried again. Their unfinished children are cancelled. ${Xu}`},Gg=new Map([["failed",[dl,Ug]],["delayed",[pl,fl]],["ready",[fl]],
["reserved",[Jg]]]),Qg=new Map([[dl,{label:"Retry jobs with steps from the start",deed:zg}],[pl,{label:"Also time out the waits for a signal",deed:Vg}]]);function ld({filter:e,reason:t}){return We()?Gg.
get(e.state)?.map(n=>{let o=()=>Vn(s=>l`
			<${Yg} deed=${n} filter=${e} reason=${t} close=${s} />
		`);return l`<button key=${n.verb} class=${n===dl?"primary":""} onClick=${o}>
			${n===pl?"Run all now\u2026":`${n.verb} all\u2026`}
		</button>`}):null}function Kg(e){let t={matched:0,until:"",contents:Kf(),share:0,done:0,skipped:0},[n,o]=j({phase:"counting",filter:e,...t}),s=ue(!1),r=e.q?{wide:"true"}:void 0;async function a(){let f=[
"queue","state","dead_letter","awaits_signal"],d=Object.keys(e).every(h=>f.includes(h))?"":1,m=n;try{for(let h="",$=0;h!==null&&!s.current;){let w=await Nn(le("jobs/count",{...m.filter,...r,contents:d,
cursor:h}));[h,$]=[w.next_cursor,$+w.scanned],w.contents&&Yf(m.contents,w.contents);let{since:y,before:k}=w;m={...m,filter:{...m.filter,...y&&{since:y},...k&&{before:k}},matched:m.matched+w.count,until:m.
until||(w.until??""),share:$/(w.total||1)},o({...m,phase:h===null?"asking":"counting"})}}catch(h){o({...m,phase:"asking",matched:0,problem:rt(h)})}}async function i(f){let d={...n,phase:"acting"},m="";
try{for(;m!==null&&!s.current;){o(d);let h={...d.filter,...r,...f.options,until:d.until,...m&&{cursor:m}},$=await $e("POST",f.path,h);m=$.next_cursor,d={...d,done:d.done+$.count,skipped:d.skipped+($.skipped??
0)}}}catch(h){let $=rt(h);d={...d,done:d.done+$.count,problem:$}}o({...d,phase:"ended",stopped:m!==null}),lo()}let c=()=>{s.current=!0};return xe(()=>(a(),c),[]),{progress:n,act:i,halt:c}}function Yg({
deed:e,filter:t,reason:n,close:o}){let[s,r]=j(e),a=Qg.get(e),i=a&&l`<label class="option">
		<input type="checkbox" checked=${s!==e}
			onChange=${()=>r(s===e?a.deed:e)} />
		<span>${a.label}</span>
	</label>`;return l`<${Zg} deed=${s} filter=${t} reason=${n} option=${i} close=${o} />`}function Zg({deed:e,filter:t,reason:n,option:o,close:s}){let{progress:r,act:a,halt:i}=Kg(t),{phase:c,matched:f,done:d,
skipped:m,stopped:h,problem:$}=r,w=W(f,"job"),y=c==="asking"&&f>0,k={...r.filter,queue:t.queue??"all queues"},O=ul(k,Zf(r.contents)||n),x=ue(null);xe(()=>{(c==="counting"||c==="acting")&&x.current?.focus()},
[c]);let C={counting:"Counting\u2026",asking:f?`${e.verb} ${w}?`:$?"The jobs could not be counted":"No job matches",acting:`${e.doing} ${w}\u2026`,ended:`${e.done} ${W(d,"job")}`}[c],S=m?e.skips??"":"",
V=d<f?`The other ${W(f-d,"job")} had changed meanwhile${S}.`:"",q={counting:`${w} so far.`,asking:f?`${e.effect} Jobs that arrive from now on are left alone.`:"",acting:`${W(d,"job")} so far. It goes \
on while this stays open.`,ended:h?`It ended before all ${w} were done.`:V}[c];return l`<h2 id="question" aria-live="polite">${C}</h2>
		<${Zt} rows=${O.map(({label:ce,value:Y})=>[ce,l`<bdi>${Y}</bdi>`])} />
		${y&&r.contents.queues.size>0&&l`
			<${Xf} contents=${r.contents} total=${f} ofGroup=${!!t.reason} />
		`}
		<p>${q}</p>
		${y&&o}
		${c==="counting"&&l`<progress aria-label="Counted" value=${r.share}></progress>`}
		${c==="acting"&&l`<progress aria-label=${e.done} value=${(d+m)/f}></progress>`}
		${$&&l`<${U} tone="bad">${Me($.message)}<//>`}
		<div class="actions">
			<button ref=${x} onClick=${c==="acting"?i:s}>
				${c==="acting"?"Stop here":y||c==="counting"?"Cancel":"Close"}
			</button>
			${y&&l`<button class=${e.danger?"danger":"primary"} onClick=${()=>a(e)}>
				${e.verb} ${w}
			</button>`}
		</div>`}var ad=6,oi=100;function id({queue:{queue:e,groups:t,limits:n}}){let[o,s]=j(!1),r=le(oe("queues",e,"groups"),{limit:o?oi:ad}),a=B(t>0?r:"",Te),{groups:i=[],total:c=0}=a.data??{},f=ue(!1);if(f.current||=
t>0||!!n.group_concurrency||!!n.group_rate,!f.current)return null;let d=c>ad&&l`<span>${W(c,"group")}</span>
		<button class="link" onClick=${()=>s(!o)}>
			${o?"Show fewer":c>oi?`Show ${M(oi)}`:"Show all"}
		</button>`;return l`<${L} title="Largest groups" aside=${d}>
		${t>0&&!a.data?l`<${ne} of=${a} />`:i.length===0&&l`<${se} title="No groups now">A group shows while it has jobs to run.<//>`}
		${i.length>0&&l`<${Xg} queue=${e} groups=${i} />`}
	<//>`}function Xg({queue:e,groups:t}){let n=[{title:"Group",cell:({group:o,held_until:s,waits_for:r})=>l`<div class="with-badge">
					<a class="row" href=${E("jobs",{queue:e,group:o})} title=${o}><bdi>${o}</bdi></a>
				</div>
				<p class=${s?"warn":"muted"}>
					${s?`Held for ${Oe(N(s)-lt())}`:tl(r)}
				</p>`},{title:"Ready",style:"number w6",cell:({group:o,pending:s})=>l`<${bn} n=${s} label="ready in ${o}"
				href=${E("jobs",{queue:e,group:o,state:"ready"})} />`},{title:xt.reserved,style:"number w6 small",cell:({group:o,reserved:s})=>l`<${bn} n=${s} label="running in ${o}"
				href=${E("jobs",{queue:e,group:o,state:"reserved"})} />`},We()&&{title:"Actions",style:"buttons w7",cell:o=>l`<${si} queue=${e} group=${o.group} held=${!!o.held_until} style="small" />`}];return l`<${_e} label="Largest groups" columns=${n} rows=${t}
		id=${o=>o.group} />`}function si({queue:e,group:t,held:n,style:o}){let s=async()=>(await $e("POST",oe("queues",e,"resume"),{group:t}),{text:`Resumed the group ${t}.`});return n?l`<${Je} verb="Resume" of="the group ${t}" act=${s} style=${o} />`:
l`<${qn} label="Hold…" of="the group ${t}" style=${o} verb="Hold" act=${async a=>(await $e("POST",oe("queues",e,"pause"),{group:t,for:Number(a.for)}),`The group ${t} is held for ${Oe(Number(a.for))}\
.`)}
			title=${l`Hold the group <bdi>${t}</bdi>`}>
		<p>What runs now will finish. Its other jobs wait, and spend no attempt. The rest of ${e} goes on.</p>
		<${Fo} />
	<//>`}function ri(e){let{data:t,problem:n}=B(le("forecasts",{queue:e}),Te);return o=>o.pending>0&&!n?t?.forecasts.find(s=>s.queue===o.queue):void 0}function eb(e){let t=e<60?5:e<3600?60:600;return Oe(Math.max(
Math.round(e/t),1)*t).replaceAll(" ","\xA0")}function li({outlook:e,clears_in:t,per_minute:n}){switch(e){case"clears":return`clears in about ${eb(t??0)}`;case"grows":return`grows by ${nt(n)} a minute`;case"\
steady":return"hardly changes";case"unserved":return"stays without a worker";case"unknown":return"has no forecast yet";default:return`stays while ${e}`}}var tb="uplot",nb="u-hz",ob="u-vt",sb="u-title",rb="u-wrap",lb="u-under",ab="u-over",ib="u-axis",Wo="u-off",cb="u-select",ub="u-cursor-x",fb="u-cursor-y",db="u-cursor-pt",pb="u-legend",mb="u-live",$b="\
u-inline",hb="u-series",gb="u-marker",cd="u-label",bb="u-value",ur="width",fr="height";var ud="bottom",ws="left",ai="right",xi="#000",fd=xi+"0",ii="mousemove",dd="mousedown",ci="mouseup",pd="mouseenter",md="mouseleave",$d="dblclick",_b="resize",wb="scroll",hd="change",bl="dppxchange",Si="\
--",Os=typeof window<"u",mi=Os?document:null,vs=Os?window:null,yb=Os?navigator:null,Re,ml;function $i(){let e=devicePixelRatio;Re!=e&&(Re=e,ml&&gi(hd,ml,$i),ml=matchMedia(`(min-resolution: ${Re-.001}d\
ppx) and (max-resolution: ${Re+.001}dppx)`),Bo(hd,ml,$i),vs.dispatchEvent(new CustomEvent(bl)))}function en(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function hi(e,t){let n=e.classList;
n.contains(t)&&n.remove(t)}function Ze(e,t,n){e.style[t]=n+"px"}function yn(e,t,n,o){let s=mi.createElement(e);return t!=null&&en(s,t),n?.insertBefore(s,o),s}function fn(e,t){return yn("div",e,t)}var gd=new WeakMap;
function Fn(e,t,n,o,s){let r="translate("+t+"px,"+n+"px)",a=gd.get(e);r!=a&&(e.style.transform=r,gd.set(e,r),t<0||n<0||t>o||n>s?en(e,Wo):hi(e,Wo))}var bd=new WeakMap;function _d(e,t,n){let o=t+n,s=bd.
get(e);o!=s&&(bd.set(e,o),e.style.background=t,e.style.borderColor=n)}var wd=new WeakMap;function yd(e,t,n,o){let s=t+""+n,r=wd.get(e);s!=r&&(wd.set(e,s),e.style.height=n+"px",e.style.width=t+"px",e.style.
marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var Ti={passive:!0},vb={...Ti,capture:!0};function Bo(e,t,n,o){t.addEventListener(e,n,o?vb:Ti)}function gi(e,t,n,o){t.removeEventListener(e,n,
Ti)}Os&&$i();function vn(e,t,n,o){let s;n=n||0,o=o||t.length-1;let r=o<=2147483647;for(;o-n>1;)s=r?n+o>>1:tn((n+o)/2),t[s]<e?n=s:o=s;return e-t[n]<=t[o]-e?n:o}function Qd(e){return(n,o,s)=>{let r=-1,a=-1;
for(let i=o;i<=s;i++)if(e(n[i])){r=i;break}for(let i=s;i>=o;i--)if(e(n[i])){a=i;break}return[r,a]}}var Kd=e=>e!=null,Yd=e=>e!=null&&e>0,yl=Qd(Kd),kb=Qd(Yd);function xb(e,t,n,o=0,s=!1){let r=s?kb:yl,a=s?
Yd:Kd;[t,n]=r(e,t,n);let i=e[t],c=e[t];if(t>-1)if(o==1)i=e[t],c=e[n];else if(o==-1)i=e[n],c=e[t];else for(let f=t;f<=n;f++){let d=e[f];a(d)&&(d<i?i=d:d>c&&(c=d))}return[i??He,c??-He]}function vl(e,t,n,o){
let s=xd(e),r=xd(t);e==t&&(s==-1?(e*=n,t/=n):(e/=n,t*=n));let a=n==10?Gn:Zd,i=s==1?tn:dn,c=r==1?dn:tn,f=i(a(ht(e))),d=c(a(ht(t))),m=ks(n,f),h=ks(n,d);return n==10&&(f<0&&(m=je(m,-f)),d<0&&(h=je(h,-d))),
o||n==2?(e=m*s,t=h*r):(e=np(e,m),t=kl(t,h)),[e,t]}function Oi(e,t,n,o){let s=vl(e,t,n,o);return e==0&&(s[0]=0),t==0&&(s[1]=0),s}var Mi=.1,vd={mode:3,pad:Mi},pr={pad:0,soft:null,mode:0},Sb={min:pr,max:pr};
function _l(e,t,n,o){return xl(n)?kd(e,t,n):(pr.pad=n,pr.soft=o?0:null,pr.mode=o?3:0,kd(e,t,Sb))}function Ee(e,t){return e??t}function Tb(e,t,n){for(t=Ee(t,0),n=Ee(n,e.length-1);t<=n;){if(e[t]!=null)return!0;
t++}return!1}function kd(e,t,n){let o=n.min,s=n.max,r=Ee(o.pad,0),a=Ee(s.pad,0),i=Ee(o.hard,-He),c=Ee(s.hard,He),f=Ee(o.soft,He),d=Ee(s.soft,-He),m=Ee(o.mode,0),h=Ee(s.mode,0),$=t-e,w=Gn($),y=Wt(ht(e),
ht(t)),k=Gn(y),O=ht(k-w);($<1e-24||O>10)&&($=0,(e==0||t==0)&&($=1e-24,m==2&&f!=He&&(r=0),h==2&&d!=-He&&(a=0)));let x=$||y||1e3,C=Gn(x),S=ks(10,tn(C)),V=x*($==0?e==0?.1:1:r),q=je(np(e-V,S/10),24),ce=e>=
f&&(m==1||m==3&&q<=f||m==2&&q>=f)?f:He,Y=Wt(i,q<ce&&e>=ce?ce:kn(ce,q)),me=x*($==0?t==0?.1:1:a),Z=je(kl(t+me,S/10),24),R=t<=d&&(h==1||h==3&&Z>=d||h==2&&Z<=d)?d:-He,X=kn(c,Z>R&&t<=R?R:Wt(R,Z));return Y==
X&&Y==0&&(X=100),[Y,X]}var Ob=new Intl.NumberFormat(Os?yb.language:"en-US"),Pi=e=>Ob.format(e),nn=Math,gl=nn.PI,ht=nn.abs,tn=nn.floor,$t=nn.round,dn=nn.ceil,kn=nn.min,Wt=nn.max,ks=nn.pow,xd=nn.sign,Gn=nn.
log10,Zd=nn.log2,Mb=(e,t=1)=>nn.sinh(e)*t,ui=(e,t=1)=>nn.asinh(e/t),He=1/0;function Sd(e){return(Gn((e^e>>31)-(e>>31))|0)+1}function bi(e,t,n){return kn(Wt(e,t),n)}function Xd(e){return typeof e=="fun\
ction"}function ve(e){return Xd(e)?e:()=>e}var Pb=()=>{},ep=e=>e,tp=(e,t)=>t,Cb=e=>null,Td=e=>!0,Od=(e,t)=>e==t,Nb=/\.\d*?(?=9{6,}|0{6,})/gm,Ho=e=>{if(sp(e)||mo.has(e))return e;let t=`${e}`,n=t.match(
Nb);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[s,r]=t.split("e");return+`${Ho(s)}e${r}`}return je(e,o)};function Do(e,t){return Ho(je(Ho(e/t))*t)}function kl(e,t){return Ho(dn(
Ho(e/t))*t)}function np(e,t){return Ho(tn(Ho(e/t))*t)}function je(e,t=0){if(sp(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return $t(o)/n}var mo=new Map;function op(e){return((""+e).split(".")[1]||
"").length}function $r(e,t,n,o){let s=[],r=o.map(op);for(let a=t;a<n;a++){let i=ht(a),c=je(ks(e,a),i);for(let f=0;f<o.length;f++){let d=e==10?+`${o[f]}e${a}`:o[f]*c,m=(a>=0?0:i)+(a>=r[f]?0:r[f]),h=e==
10?d:je(d,m);s.push(h),mo.set(h,m)}}return s}var mr={},Ci=[],xs=[null,null],po=Array.isArray,sp=Number.isInteger,Eb=e=>e===void 0;function Md(e){return typeof e=="string"}function xl(e){let t=!1;if(e!=
null){let n=e.constructor;t=n==null||n==Object}return t}function Ab(e){return e!=null&&typeof e=="object"}var Rb=Object.getPrototypeOf(Uint8Array),rp="__proto__";function Ss(e,t=xl){let n;if(po(e)){let o=e.
find(s=>s!=null);if(po(o)||t(o)){n=Array(e.length);for(let s=0;s<e.length;s++)n[s]=Ss(e[s],t)}else n=e.slice()}else if(e instanceof Rb)n=e.slice();else if(t(e)){n={};for(let o in e)o!=rp&&(n[o]=Ss(e[o],
t))}else n=e;return n}function dt(e){let t=arguments;for(let n=1;n<t.length;n++){let o=t[n];for(let s in o)s!=rp&&(xl(e[s])?dt(e[s],Ss(o[s])):e[s]=Ss(o[s]))}return e}var Lb=0,qb=1,Fb=2;function Db(e,t,n){
for(let o=0,s,r=-1;o<t.length;o++){let a=t[o];if(a>r){for(s=a-1;s>=0&&e[s]==null;)e[s--]=null;for(s=a+1;s<n&&e[s]==null;)e[r=s++]=null}}}function Ib(e,t){if(Hb(e)){let a=e[0].slice();for(let i=1;i<e.length;i++)
a.push(...e[i].slice(1));return jb(a[0])||(a=Bb(a)),a}let n=new Set;for(let a=0;a<e.length;a++){let c=e[a][0],f=c.length;for(let d=0;d<f;d++)n.add(c[d])}let o=[Array.from(n).sort((a,i)=>a-i)],s=o[0].length,
r=new Map;for(let a=0;a<s;a++)r.set(o[0][a],a);for(let a=0;a<e.length;a++){let i=e[a],c=i[0];for(let f=1;f<i.length;f++){let d=i[f],m=Array(s).fill(void 0),h=t?t[a][f]:qb,$=[];for(let w=0;w<d.length;w++){
let y=d[w],k=r.get(c[w]);y===null?h!=Lb&&(m[k]=y,h==Fb&&$.push(k)):m[k]=y}Db(m,$,s),o.push(m)}}return o}var Wb=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function Bb(e){let t=e[0],
n=t.length,o=Array(n);for(let r=0;r<o.length;r++)o[r]=r;o.sort((r,a)=>t[r]-t[a]);let s=[];for(let r=0;r<e.length;r++){let a=e[r],i=Array(n);for(let c=0;c<n;c++)i[c]=a[o[c]];s.push(i)}return s}function Hb(e){
let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let s=e[o][0];if(s.length!=n)return!1;if(s!=t){for(let r=0;r<n;r++)if(s[r]!=t[r])return!1}}return!0}function jb(e,t=100){let n=e.length;if(n<=1)return!0;
let o=0,s=n-1;for(;o<=s&&e[o]==null;)o++;for(;s>=o&&e[s]==null;)s--;if(s<=o)return!0;let r=Wt(1,tn((s-o+1)/t));for(let a=e[o],i=o+r;i<=s;i+=r){let c=e[i];if(c!=null){if(c<=a)return!1;a=c}}return!0}var lp=[
"January","February","March","April","May","June","July","August","September","October","November","December"],ap=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function ip(e){
return e.slice(0,3)}var zb=ap.map(ip),Vb=lp.map(ip),Ub={MMMM:lp,MMM:Vb,WWWW:ap,WWW:zb};function cr(e){return(e<10?"0":"")+e}function Jb(e){return(e<10?"00":e<100?"0":"")+e}var Gb={YYYY:e=>e.getFullYear(),
YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>cr(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>cr(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.
getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>cr(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.
getHours()>=12?"p":"a",mm:e=>cr(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>cr(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>Jb(e.getMilliseconds())};function Ni(e,t){t=t||Ub;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
s;for(;s=o.exec(e);)n.push(s[0][0]=="{"?Gb[s[1]]:s[0]);return r=>{let a="";for(let i=0;i<n.length;i++)a+=typeof n[i]=="string"?n[i]:n[i](r,t);return a}}var Qb=new Intl.DateTimeFormat().resolvedOptions().
timeZone;function Kb(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==Qb?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),
n}var cp=e=>e%1==0,wl=[1,2,2.5,5],Yb=$r(10,-32,0,wl),up=$r(10,0,32,wl),Zb=up.filter(cp),Io=Yb.concat(up),Ei=`
`,fp="{YYYY}",Pd=Ei+fp,dp="{M}/{D}",dr=Ei+dp,$l=dr+"/{YY}",pp="{aa}",Xb="{h}:{mm}",ys=Xb+pp,Cd=Ei+ys,Nd=":{ss}",qe=null;function mp(e){let t=e*1e3,n=t*60,o=n*60,s=o*24,r=s*30,a=s*365,c=(e==1?$r(10,0,3,
wl).filter(cp):$r(10,-3,0,wl)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,s,s*2,s*3,s*4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,r,r*2,r*3,r*4,r*6,a,a*2,a*5,a*10,a*25,a*50,a*100]),
f=[[a,fp,qe,qe,qe,qe,qe,qe,1],[s*28,"{MMM}",Pd,qe,qe,qe,qe,qe,1],[s,dp,Pd,qe,qe,qe,qe,qe,1],[o,"{h}"+pp,$l,qe,dr,qe,qe,qe,1],[n,ys,$l,qe,dr,qe,qe,qe,1],[t,Nd,$l+" "+ys,qe,dr+" "+ys,qe,Cd,qe,1],[e,Nd+"\
.{fff}",$l+" "+ys,qe,dr+" "+ys,qe,Cd,qe,1]];function d(m){return(h,$,w,y,k,O)=>{let x=[],C=k>=a,S=k>=r&&k<a,V=m(w),q=je(V*e,3),ce=fi(V.getFullYear(),C?0:V.getMonth(),S||C?1:V.getDate()),Y=je(ce*e,3);if(S||
C){let me=S?k/r:0,Z=C?k/a:0,R=q==Y?q:je(fi(ce.getFullYear()+Z,ce.getMonth()+me,1)*e,3),X=new Date($t(R/e)),D=X.getFullYear(),te=X.getMonth();for(let K=0;R<=y;K++){let ke=fi(D+Z*K,te+me*K,1),Q=ke-m(je(
ke*e,3));R=je((+ke+Q)*e,3),R<=y&&x.push(R)}}else{let me=k>=s?s:k,Z=tn(w)-tn(q),R=Y+Z+kl(q-Y,me);x.push(R);let X=m(R),D=X.getHours()+X.getMinutes()/n+X.getSeconds()/o,te=k/o,K=h.axes[$]._space,ke=O/K;for(;R=
je(R+k,e==1?0:3),!(R>y);)if(te>1){let Q=tn(je(D+te,6))%24,Pe=m(R).getHours()-Q;Pe>1&&(Pe=-1),R-=Pe*o,D=(D+te)%24;let Fe=x[x.length-1];je((R-Fe)/k,3)*ke>=.7&&x.push(R)}else x.push(R)}return x}}return[c,
f,d]}var[e0,t0,n0]=mp(1),[o0,s0,r0]=mp(.001);$r(2,-53,53,[1]);function Ed(e,t){return e.map(n=>n.map((o,s)=>s==0||s==8||o==null?o:t(s==1||n[8]==0?o:n[1]+o)))}function Ad(e,t){return(n,o,s,r,a)=>{let i=t.
find(w=>a>=w[0])||t[t.length-1],c,f,d,m,h,$;return o.map(w=>{let y=e(w),k=y.getFullYear(),O=y.getMonth(),x=y.getDate(),C=y.getHours(),S=y.getMinutes(),V=y.getSeconds(),q=k!=c&&i[2]||O!=f&&i[3]||x!=d&&
i[4]||C!=m&&i[5]||S!=h&&i[6]||V!=$&&i[7]||i[1];return c=k,f=O,d=x,m=C,h=S,$=V,q(y)})}}function l0(e,t){let n=Ni(t);return(o,s,r,a,i)=>s.map(c=>n(e(c)))}function fi(e,t,n){return new Date(e,t,n)}function Rd(e,t){
return t(e)}var a0="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Ld(e,t){return(n,o,s,r)=>r==null?Si:t(e(o))}function i0(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?n.points.stroke(e,
t):null}function c0(e,t){return e.series[t].fill(e,t)}var u0={show:!0,live:!0,isolate:!1,mount:Pb,markers:{show:!0,width:2,stroke:i0,fill:c0,dash:"solid"},idx:null,idxs:null,values:[]};function f0(e,t){
let n=e.cursor.points,o=fn(),s=n.size(e,t);Ze(o,ur,s),Ze(o,fr,s);let r=s/-2;Ze(o,"marginLeft",r),Ze(o,"marginTop",r);let a=n.width(e,t,s);return a&&Ze(o,"borderWidth",a),o}function d0(e,t){let n=e.series[t].
points;return n._fill||n._stroke}function p0(e,t){let n=e.series[t].points;return n._stroke||n._fill}function m0(e,t){return e.series[t].points.size}var di=[0,0];function $0(e,t,n){return di[0]=t,di[1]=
n,di}function hl(e,t,n,o=!0){return s=>{s.button==0&&(!o||s.target==t)&&n(s)}}function pi(e,t,n,o=!0){return s=>{(!o||s.target==t)&&n(s)}}var h0={show:!0,x:!0,y:!0,lock:!1,move:$0,points:{one:!1,show:f0,
size:m0,width:0,stroke:p0,fill:d0},bind:{mousedown:hl,mouseup:hl,click:hl,dblclick:hl,mousemove:pi,mouseleave:pi,mouseenter:pi},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),
t.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,s)=>o-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},$p={show:!0,
stroke:"rgba(0,0,0,0.07)",width:2},Ai=dt({},$p,{filter:tp}),hp=dt({},Ai,{size:10}),gp=dt({},$p,{show:!1}),Ri='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", s\
ans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',bp="bold "+Ri,_p=1.5,qd={show:!0,scale:"x",stroke:xi,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:bp,
side:2,grid:Ai,ticks:hp,border:gp,font:Ri,lineGap:_p,rotate:0},g0="Value",b0="Time",Fd={show:!0,scale:"x",auto:!1,sorted:1,min:He,max:-He,idxs:[]};function _0(e,t,n,o,s){return t.map(r=>r==null?"":Pi(
r))}function w0(e,t,n,o,s,r,a){let i=[],c=mo.get(s)||0;n=a?n:je(kl(n,s),c);for(let f=n;f<=o;f=je(f+s,c))i.push(Object.is(f,-0)?0:f);return i}function _i(e,t,n,o,s,r,a){let i=[],c=e.scales[e.axes[t].scale].
log,f=c==10?Gn:Zd,d=tn(f(n));s=ks(c,d),c==10&&(s=Io[vn(s,Io)]);let m=n,h=s*c;c==10&&(h=Io[vn(h,Io)]);do i.push(m),m=m+s,c==10&&!mo.has(m)&&(m=je(m,mo.get(s))),m>=h&&(s=m,h=s*c,c==10&&(h=Io[vn(h,Io)]));while(m<=
o);return i}function y0(e,t,n,o,s,r,a){let c=e.scales[e.axes[t].scale].asinh,f=o>c?_i(e,t,Wt(c,n),o,s):[c],d=o>=0&&n<=0?[0]:[];return(n<-c?_i(e,t,Wt(c,-o),-n,s):[c]).reverse().map(h=>-h).concat(d,f)}var wp=/./,
v0=/[12357]/,k0=/[125]/,Dd=/1/,wi=(e,t,n,o)=>e.map((s,r)=>t==4&&s==0||r%o==0&&n.test(s.toExponential()[s<0?1:0])?s:null);function x0(e,t,n,o,s){let r=e.axes[n],a=r.scale,i=e.scales[a],c=e.valToPos,f=r.
_space,d=c(10,a),m=c(9,a)-d>=f?wp:c(7,a)-d>=f?v0:c(5,a)-d>=f?k0:Dd;if(m==Dd){let h=ht(c(1,a)-d);if(h<f)return wi(t.slice().reverse(),i.distr,m,dn(f/h)).reverse()}return wi(t,i.distr,m,1)}function S0(e,t,n,o,s){
let r=e.axes[n],a=r.scale,i=r._space,c=e.valToPos,f=ht(c(1,a)-c(2,a));return f<i?wi(t.slice().reverse(),3,wp,dn(i/f)).reverse():t}function T0(e,t,n,o){return o==null?Si:t==null?"":Pi(t)}var Id={show:!0,
scale:"y",stroke:xi,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:bp,side:3,grid:Ai,ticks:hp,border:gp,font:Ri,lineGap:_p,rotate:0};function O0(e,t){let n=3+(e||1)*2;return je(n*t,
3)}function M0(e,t){let{scale:n,idxs:o}=e.series[0],s=e._data[0],r=e.valToPos(s[o[0]],n,!0),a=e.valToPos(s[o[1]],n,!0),i=ht(a-r),c=e.series[t],f=i/(c.points.space*Re);return o[1]-o[0]<=f}var Wd={scale:null,
auto:!0,sorted:0,min:He,max:-He},yp=(e,t,n,o,s)=>s,Bd={show:!0,auto:!0,sorted:0,gaps:yp,alpha:1,facets:[dt({},Wd,{scale:"x"}),dt({},Wd,{scale:"y"})]},Hd={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:yp,alpha:1,points:{show:M0,filter:null},values:null,min:He,max:-He,idxs:[],path:null,clip:null};function P0(e,t,n,o,s){return n/10}var vp={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,
dir:1,ori:0},C0=dt({},vp,{time:!1,ori:1}),jd={};function kp(e,t){let n=jd[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},unsub(o){n.plots=n.plots.filter(s=>s!=o)},pub(o,s,r,a,i,c,f){for(let d=0;d<
n.plots.length;d++)n.plots[d]!=s&&n.plots[d].pub(o,s,r,a,i,c,f)}},e!=null&&(jd[e]=n)),n}var Ts=1,yi=2;function jo(e,t,n){let o=e.mode,s=e.series[t],r=o==2?e._data[t]:e._data,a=e.scales,i=e.bbox,c=r[0],
f=o==2?r[1]:r[t],d=o==2?a[s.facets[0].scale]:a[e.series[0].scale],m=o==2?a[s.facets[1].scale]:a[s.scale],h=i.left,$=i.top,w=i.width,y=i.height,k=e.valToPosH,O=e.valToPosV;return d.ori==0?n(s,c,f,d,m,k,
O,h,$,w,y,Tl,Ms,Ml,Sp,Op):n(s,c,f,d,m,O,k,$,h,y,w,Ol,Ps,Fi,Tp,Mp)}function Li(e,t){let n=0,o=0,s=Ee(e.bands,Ci);for(let r=0;r<s.length;r++){let a=s[r];a.series[0]==t?n=a.dir:a.series[1]==t&&(a.dir==1?
o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function N0(e,t,n,o,s){let r=e.mode,a=e.series[t],i=r==2?a.facets[1].scale:a.scale,c=e.scales[i];return s==-1?c.min:s==1?c.max:c.distr==3?c.dir==1?c.min:c.
max:0}function Qn(e,t,n,o,s,r){return jo(e,t,(a,i,c,f,d,m,h,$,w,y,k)=>{let O=a.pxRound,x=f.dir*(f.ori==0?1:-1),C=f.ori==0?Ms:Ps,S,V;x==1?(S=n,V=o):(S=o,V=n);let q=O(m(i[S],f,y,$)),ce=O(h(c[S],d,k,w)),
Y=O(m(i[V],f,y,$)),me=O(h(r==1?d.max:d.min,d,k,w)),Z=new Path2D(s);return C(Z,Y,me),C(Z,q,me),C(Z,q,ce),Z})}function Sl(e,t,n,o,s,r){let a=null;if(e.length>0){a=new Path2D;let i=t==0?Ml:Fi,c=n;for(let m=0;m<
e.length;m++){let h=e[m];if(h[1]>h[0]){let $=h[0]-c;$>0&&i(a,c,o,$,o+r),c=h[1]}}let f=n+s-c,d=10;f>0&&i(a,c,o-d/2,f,o+r+d)}return a}function E0(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}
function qi(e,t,n,o,s,r,a){let i=[],c=e.length;for(let f=s==1?n:o;f>=n&&f<=o;f+=s)if(t[f]===null){let m=f,h=f;if(s==1)for(;++f<=o&&t[f]===null;)h=f;else for(;--f>=n&&t[f]===null;)h=f;let $=r(e[m]),w=h==
m?$:r(e[h]),y=m-s;$=a<=0&&y>=0&&y<c?r(e[y]):$;let O=h+s;w=a>=0&&O>=0&&O<c?r(e[O]):w,w>=$&&i.push([$,w])}return i}function zd(e){return e==0?ep:e==1?$t:t=>Do(t,e)}function xp(e){let t=e==0?Tl:Ol,n=e==0?
(s,r,a,i,c,f)=>{s.arcTo(r,a,i,c,f)}:(s,r,a,i,c,f)=>{s.arcTo(a,r,c,i,f)},o=e==0?(s,r,a,i,c)=>{s.rect(r,a,i,c)}:(s,r,a,i,c)=>{s.rect(a,r,c,i)};return(s,r,a,i,c,f=0,d=0)=>{f==0&&d==0?o(s,r,a,i,c):(f=kn(f,
i/2,c/2),d=kn(d,i/2,c/2),t(s,r+f,a),n(s,r+i,a,r+i,a+c,f),n(s,r+i,a+c,r,a+c,d),n(s,r,a+c,r,a,d),n(s,r,a,r+i,a,f),s.closePath())}}var Tl=(e,t,n)=>{e.moveTo(t,n)},Ol=(e,t,n)=>{e.moveTo(n,t)},Ms=(e,t,n)=>{
e.lineTo(t,n)},Ps=(e,t,n)=>{e.lineTo(n,t)},Ml=xp(0),Fi=xp(1),Sp=(e,t,n,o,s,r)=>{e.arc(t,n,o,s,r)},Tp=(e,t,n,o,s,r)=>{e.arc(n,t,o,s,r)},Op=(e,t,n,o,s,r,a)=>{e.bezierCurveTo(t,n,o,s,r,a)},Mp=(e,t,n,o,s,r,a)=>{
e.bezierCurveTo(n,t,s,o,a,r)};function Pp(e){return(t,n,o,s,r)=>jo(t,n,(a,i,c,f,d,m,h,$,w,y,k)=>{let{pxRound:O,points:x}=a,C,S;f.ori==0?(C=Tl,S=Sp):(C=Ol,S=Tp);let V=je(x.width*Re,3),q=(x.size-x.width)/
2*Re,ce=je(q*2,3),Y=new Path2D,me=new Path2D,{left:Z,top:R,width:X,height:D}=t.bbox;Ml(me,Z-ce,R-ce,X+ce*2,D+ce*2);let te=K=>{if(c[K]!=null){let ke=O(m(i[K],f,y,$)),Q=O(h(c[K],d,k,w));C(Y,ke+q,Q),S(Y,
ke,Q,q,0,gl*2)}};if(r)r.forEach(te);else for(let K=o;K<=s;K++)te(K);return{stroke:V>0?Y:null,fill:Y,clip:me,flags:Ts|yi}})}function Cp(e){return(t,n,o,s,r,a)=>{o!=s&&(r!=o&&a!=o&&e(t,n,o),r!=s&&a!=s&&
e(t,n,s),e(t,n,a))}}var A0=Cp(Ms),R0=Cp(Ps);function Np(e){let t=Ee(e?.alignGaps,0);return(n,o,s,r)=>jo(n,o,(a,i,c,f,d,m,h,$,w,y,k)=>{[s,r]=yl(c,s,r);let O=a.pxRound,x=D=>O(m(D,f,y,$)),C=D=>O(h(D,d,k,
w)),S,V;f.ori==0?(S=Ms,V=A0):(S=Ps,V=R0);let q=f.dir*(f.ori==0?1:-1),ce={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Ts},Y=ce.stroke,me=!1;if(r-s>=y*4){let D=J=>n.posToVal(J,f.key,
!0),te=null,K=null,ke,Q,Bt,Xe=x(i[q==1?s:r]),Pe=x(i[s]),Fe=x(i[r]),he=D(q==1?Pe+1:Fe-1);for(let J=q==1?s:r;J>=s&&J<=r;J+=q){let pt=i[J],et=(q==1?pt<he:pt>he)?Xe:x(pt),Le=c[J];et==Xe?Le!=null?(Q=Le,te==
null?(S(Y,et,C(Q)),ke=te=K=Q):Q<te?te=Q:Q>K&&(K=Q)):Le===null&&(me=!0):(te!=null&&V(Y,Xe,C(te),C(K),C(ke),C(Q)),Le!=null?(Q=Le,S(Y,et,C(Q)),te=K=ke=Q):(te=K=null,Le===null&&(me=!0)),Xe=et,he=D(Xe+q))}
te!=null&&te!=K&&Bt!=Xe&&V(Y,Xe,C(te),C(K),C(ke),C(Q))}else for(let D=q==1?s:r;D>=s&&D<=r;D+=q){let te=c[D];te===null?me=!0:te!=null&&S(Y,x(i[D]),C(te))}let[R,X]=Li(n,o);if(a.fill!=null||R!=0){let D=ce.
fill=new Path2D(Y),te=a.fillTo(n,o,a.min,a.max,R),K=C(te),ke=x(i[s]),Q=x(i[r]);q==-1&&([Q,ke]=[ke,Q]),S(D,Q,K),S(D,ke,K)}if(!a.spanGaps){let D=[];me&&D.push(...qi(i,c,s,r,q,x,t)),ce.gaps=D=a.gaps(n,o,
s,r,D),ce.clip=Sl(D,f.ori,$,w,y,k)}return X!=0&&(ce.band=X==2?[Qn(n,o,s,r,Y,-1),Qn(n,o,s,r,Y,1)]:Qn(n,o,s,r,Y,X)),ce})}function L0(e){let t=Ee(e.align,1),n=Ee(e.ascDesc,!1),o=Ee(e.alignGaps,0),s=Ee(e.
extend,!1);return(r,a,i,c)=>jo(r,a,(f,d,m,h,$,w,y,k,O,x,C)=>{[i,c]=yl(m,i,c);let S=f.pxRound,{left:V,width:q}=r.bbox,ce=Pe=>S(w(Pe,h,x,k)),Y=Pe=>S(y(Pe,$,C,O)),me=h.ori==0?Ms:Ps,Z={stroke:new Path2D,fill:null,
clip:null,band:null,gaps:null,flags:Ts},R=Z.stroke,X=h.dir*(h.ori==0?1:-1),D=Y(m[X==1?i:c]),te=ce(d[X==1?i:c]),K=te,ke=te;s&&t==-1&&(ke=V,me(R,ke,D)),me(R,te,D);for(let Pe=X==1?i:c;Pe>=i&&Pe<=c;Pe+=X){
let Fe=m[Pe];if(Fe==null)continue;let he=ce(d[Pe]),J=Y(Fe);t==1?me(R,he,D):me(R,K,J),me(R,he,J),D=J,K=he}let Q=K;s&&t==1&&(Q=V+q,me(R,Q,D));let[Bt,Xe]=Li(r,a);if(f.fill!=null||Bt!=0){let Pe=Z.fill=new Path2D(
R),Fe=f.fillTo(r,a,f.min,f.max,Bt),he=Y(Fe);me(Pe,Q,he),me(Pe,ke,he)}if(!f.spanGaps){let Pe=[];Pe.push(...qi(d,m,i,c,X,ce,o));let Fe=f.width*Re/2,he=n||t==1?Fe:-Fe,J=n||t==-1?-Fe:Fe;Pe.forEach(pt=>{pt[0]+=
he,pt[1]+=J}),Z.gaps=Pe=f.gaps(r,a,i,c,Pe),Z.clip=Sl(Pe,h.ori,k,O,x,C)}return Xe!=0&&(Z.band=Xe==2?[Qn(r,a,i,c,R,-1),Qn(r,a,i,c,R,1)]:Qn(r,a,i,c,R,Xe)),Z})}function Vd(e,t,n,o,s,r,a=He){if(e.length>1){
let i=null;for(let c=0,f=1/0;c<e.length;c++)if(t[c]!==void 0){if(i!=null){let d=ht(e[c]-e[i]);d<f&&(f=d,a=ht(n(e[c],o,s,r)-n(e[i],o,s,r)))}i=c}}return a}function q0(e){e=e||mr;let t=Ee(e.size,[.6,He,1]),
n=e.align||0,o=e.gap||0,s=e.radius;s=s==null?[0,0]:typeof s=="number"?[s,0]:s;let r=ve(s),a=1-t[0],i=Ee(t[1],He),c=Ee(t[2],1),f=Ee(e.disp,mr),d=Ee(e.each,$=>{}),{fill:m,stroke:h}=f;return($,w,y,k)=>jo(
$,w,(O,x,C,S,V,q,ce,Y,me,Z,R)=>{let X=O.pxRound,D=n,te=o*Re,K=i*Re,ke=c*Re,Q,Bt;S.ori==0?[Q,Bt]=r($,w):[Bt,Q]=r($,w);let Xe=S.dir*(S.ori==0?1:-1),Pe=S.ori==0?Ml:Fi,Fe=S.ori==0?d:(H,ze,mt,Jo,go,Sn,bo)=>{
d(H,ze,mt,go,Jo,bo,Sn)},he=Ee($.bands,Ci).find(H=>H.series[0]==w),J=he!=null?he.dir:0,pt=O.fillTo($,w,O.min,O.max,J),At=X(ce(pt,V,R,me)),et,Le,pn,Ut=Z,st=X(O.width*Re),xn=!1,In=null,on=null,Xn=null,zo=null;
m!=null&&(st==0||h!=null)&&(xn=!0,In=m.values($,w,y,k),on=new Map,new Set(In).forEach(H=>{H!=null&&on.set(H,new Path2D)}),st>0&&(Xn=h.values($,w,y,k),zo=new Map,new Set(Xn).forEach(H=>{H!=null&&zo.set(
H,new Path2D)})));let{x0:Vo,size:qs}=f;if(Vo!=null&&qs!=null){D=1,x=Vo.values($,w,y,k),Vo.unit==2&&(x=x.map(mt=>$.posToVal(Y+mt*Z,S.key,!0)));let H=qs.values($,w,y,k);qs.unit==2?Le=H[0]*Z:Le=q(H[0],S,
Z,Y)-q(0,S,Z,Y),Ut=Vd(x,C,q,S,Z,Y,Ut),pn=Ut-Le+te}else Ut=Vd(x,C,q,S,Z,Y,Ut),pn=Ut*a+te,Le=Ut-pn;pn<1&&(pn=0),st>=Le/2&&(st=0),pn<5&&(X=ep);let gr=pn>0,$o=Ut-pn-(gr?st:0);Le=X(bi($o,ke,K)),et=(D==0?Le/
2:D==Xe?0:Le)-D*Xe*((D==0?te/2:0)+(gr?st/2:0));let Rt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},Uo=xn?null:new Path2D,Wn=null;if(he!=null)Wn=$.data[he.series[1]];else{let{y0:H,y1:ze}=f;
H!=null&&ze!=null&&(C=ze.values($,w,y,k),Wn=H.values($,w,y,k))}let ho=Q*Le,pe=Bt*Le;for(let H=Xe==1?y:k;H>=y&&H<=k;H+=Xe){let ze=C[H];if(ze==null)continue;if(Wn!=null){let Ht=Wn[H]??0;if(ze-Ht==0)continue;
At=ce(Ht,V,R,me)}let mt=S.distr!=2||f!=null?x[H]:H,Jo=q(mt,S,Z,Y),go=ce(Ee(ze,pt),V,R,me),Sn=X(Jo-et),bo=X(Wt(go,At)),Jt=X(kn(go,At)),sn=bo-Jt;if(ze!=null){let Ht=ze<0?pe:ho,mn=ze<0?ho:pe;xn?(st>0&&Xn[H]!=
null&&Pe(zo.get(Xn[H]),Sn,Jt+tn(st/2),Le,Wt(0,sn-st),Ht,mn),In[H]!=null&&Pe(on.get(In[H]),Sn,Jt+tn(st/2),Le,Wt(0,sn-st),Ht,mn)):Pe(Uo,Sn,Jt+tn(st/2),Le,Wt(0,sn-st),Ht,mn),Fe($,w,H,Sn-st/2,Jt,Le+st,sn)}}
return st>0?Rt.stroke=xn?zo:Uo:xn||(Rt._fill=O.width==0?O._fill:O._stroke??O._fill,Rt.width=0),Rt.fill=xn?on:Uo,Rt})}function F0(e,t){let n=Ee(t?.alignGaps,0);return(o,s,r,a)=>jo(o,s,(i,c,f,d,m,h,$,w,y,k,O)=>{
[r,a]=yl(f,r,a);let x=i.pxRound,C=Q=>x(h(Q,d,k,w)),S=Q=>x($(Q,m,O,y)),V,q,ce;d.ori==0?(V=Tl,ce=Ms,q=Op):(V=Ol,ce=Ps,q=Mp);let Y=d.dir*(d.ori==0?1:-1),me=C(c[Y==1?r:a]),Z=me,R=[],X=[];for(let Q=Y==1?r:
a;Q>=r&&Q<=a;Q+=Y)if(f[Q]!=null){let Xe=c[Q],Pe=C(Xe);R.push(Z=Pe),X.push(S(f[Q]))}let D={stroke:e(R,X,V,ce,q,x),fill:null,clip:null,band:null,gaps:null,flags:Ts},te=D.stroke,[K,ke]=Li(o,s);if(i.fill!=
null||K!=0){let Q=D.fill=new Path2D(te),Bt=i.fillTo(o,s,i.min,i.max,K),Xe=S(Bt);ce(Q,Z,Xe),ce(Q,me,Xe)}if(!i.spanGaps){let Q=[];Q.push(...qi(c,f,r,a,Y,C,n)),D.gaps=Q=i.gaps(o,s,r,a,Q),D.clip=Sl(Q,d.ori,
w,y,k,O)}return ke!=0&&(D.band=ke==2?[Qn(o,s,r,a,te,-1),Qn(o,s,r,a,te,1)]:Qn(o,s,r,a,te,ke)),D})}function D0(e){return F0(I0,e)}function I0(e,t,n,o,s,r){let a=e.length;if(a<2)return null;let i=new Path2D;
if(n(i,e[0],t[0]),a==2)o(i,e[1],t[1]);else{let c=Array(a),f=Array(a-1),d=Array(a-1),m=Array(a-1);for(let h=0;h<a-1;h++)d[h]=t[h+1]-t[h],m[h]=e[h+1]-e[h],f[h]=d[h]/m[h];c[0]=f[0];for(let h=1;h<a-1;h++)
f[h]===0||f[h-1]===0||f[h-1]>0!=f[h]>0?c[h]=0:(c[h]=3*(m[h-1]+m[h])/((2*m[h]+m[h-1])/f[h-1]+(m[h]+2*m[h-1])/f[h]),isFinite(c[h])||(c[h]=0));c[a-1]=f[a-2];for(let h=0;h<a-1;h++)s(i,e[h]+m[h]/3,t[h]+c[h]*
m[h]/3,e[h+1]-m[h]/3,t[h+1]-c[h+1]*m[h]/3,e[h+1],t[h+1])}return i}var vi=new Set;function Ud(){for(let e of vi)e.syncRect(!0)}Os&&(Bo(_b,vs,Ud),Bo(wb,vs,Ud,!0),Bo(bl,vs,()=>{Tt.pxRatio=Re}));var W0=Np(),
B0=Pp();function Jd(e,t,n,o){return(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((r,a)=>ki(r,a,t,n))}function H0(e,t){return e.map((n,o)=>o==0?{}:dt({},t,n))}function ki(e,t,n,o){return dt(
{},t==0?n:o,e)}function Ep(e,t,n){return t==null?xs:[t,n]}var j0=Ep;function z0(e,t,n){return t==null?xs:_l(t,n,Mi,!0)}function Ap(e,t,n,o){return t==null?xs:vl(t,n,e.scales[o].log,!1)}var V0=Ap;function Rp(e,t,n,o){
return t==null?xs:Oi(t,n,e.scales[o].log,!1)}var U0=Rp;function J0(e,t,n,o,s){let r=Wt(Sd(e),Sd(t)),a=t-e,i=vn(s/o*a,n);do{let c=n[i],f=o*c/a;if(f>=s&&r+(c<5?mo.get(c):0)<=17)return[c,f]}while(++i<n.length);
return[0,0]}function Gd(e){let t,n;return e=e.replace(/(\d+)px/,(o,s)=>(t=$t((n=+s)*Re))+"px"),[e,t,n]}function G0(e){e.show&&[e.font,e.labelFont].forEach(t=>{let n=je(t[2]*Re,1);t[0]=t[0].replace(/[0-9.]+px/,
n+"px"),t[1]=n})}function Tt(e,t,n){let o={mode:Ee(e.mode,1)},s=o.mode;function r(u,p,g,b){let _=p.valToPct(u);return b+g*(p.dir==-1?1-_:_)}function a(u,p,g,b){let _=p.valToPct(u);return b+g*(p.dir==-1?
_:1-_)}function i(u,p,g,b){return p.ori==0?r(u,p,g,b):a(u,p,g,b)}o.valToPosH=r,o.valToPosV=a;let c=!1;o.status=0;let f=o.root=fn(tb);if(e.id!=null&&(f.id=e.id),en(f,e.class),e.title){let u=fn(sb,f);u.
textContent=e.title}let d=yn("canvas"),m=o.ctx=d.getContext("2d"),h=fn(rb,f);Bo("click",h,u=>{u.target===w&&(Ge!=ss||tt!=rs)&&Mt.click(o,u)},!0);let $=o.under=fn(lb,h);h.appendChild(d);let w=o.over=fn(
ab,h);e=Ss(e);let y=+Ee(e.pxAlign,1),k=zd(y);(e.plugins||[]).forEach(u=>{u.opts&&(e=u.opts(o,e)||e)});let O=e.ms||.001,x=o.series=s==1?Jd(e.series||[],Fd,Hd,!1):H0(e.series||[null],Bd),C=o.axes=Jd(e.axes||
[],qd,Id,!0),S=o.scales={},V=o.bands=e.bands||[];V.forEach(u=>{u.fill=ve(u.fill||null),u.dir=Ee(u.dir,-1)});let q=s==2?x[1].facets[0].scale:x[0].scale,ce={axes:_$,series:m$},Y=(e.drawOrder||["axes","s\
eries"]).map(u=>ce[u]);function me(u){let p=u.distr==3?g=>Gn(g>0?g:u.clamp(o,g,u.min,u.max,u.key)):u.distr==4?g=>ui(g,u.asinh):u.distr==100?g=>u.fwd(g):g=>g;return g=>{let b=p(g),{_min:_,_max:v}=u,T=v-
_;return(b-_)/T}}function Z(u){let p=S[u];if(p==null){let g=(e.scales||mr)[u]||mr;if(g.from!=null){Z(g.from);let b=dt({},S[g.from],g,{key:u});b.valToPct=me(b),S[u]=b}else{p=S[u]=dt({},u==q?vp:C0,g),p.
key=u;let b=p.time,_=p.range,v=po(_);if((u!=q||s==2&&!b)&&(v&&(_[0]==null||_[1]==null)&&(_={min:_[0]==null?vd:{mode:1,hard:_[0],soft:_[0]},max:_[1]==null?vd:{mode:1,hard:_[1],soft:_[1]}},v=!1),!v&&xl(
_))){let T=_;_=(P,A,F)=>A==null?xs:_l(A,F,T)}p.range=ve(_||(b?j0:u==q?p.distr==3?V0:p.distr==4?U0:Ep:p.distr==3?Ap:p.distr==4?Rp:z0)),p.auto=ve(v?!1:p.auto),p.clamp=ve(p.clamp||P0),p._min=p._max=null,
p.valToPct=me(p)}}}Z("x"),Z("y"),s==1&&x.forEach(u=>{Z(u.scale)}),C.forEach(u=>{Z(u.scale)});for(let u in e.scales)Z(u);let R=S[q],X=R.distr,D,te;R.ori==0?(en(f,nb),D=r,te=a):(en(f,ob),D=a,te=r);let K={};
for(let u in S){let p=S[u];(p.min!=null||p.max!=null)&&(K[u]={min:p.min,max:p.max},p.min=p.max=null)}let ke=e.tzDate||(u=>new Date($t(u/O))),Q=e.fmtDate||Ni,Bt=O==1?n0(ke):r0(ke),Xe=Ad(ke,Ed(O==1?t0:s0,
Q)),Pe=Ld(ke,Rd(a0,Q)),Fe=[],he=o.legend=dt({},u0,e.legend),J=o.cursor=dt({},h0,{drag:{y:s==2}},e.cursor),pt=he.show,At=J.show,et=he.markers;he.idxs=Fe,et.width=ve(et.width),et.dash=ve(et.dash),et.stroke=
ve(et.stroke),et.fill=ve(et.fill);let Le,pn,Ut,st=[],xn=[],In,on=!1,Xn={};if(he.live){let u=x[1]?x[1].values:null;on=u!=null,In=on?u(o,1,0):{_:0};for(let p in In)Xn[p]=Si}if(pt)if(Le=yn("table",pb,f),
Ut=yn("tbody",null,Le),he.mount(o,Le),on){pn=yn("thead",null,Le,Ut);let u=yn("tr",null,pn);yn("th",null,u);for(var zo in In)yn("th",cd,u).textContent=zo}else en(Le,$b),he.live&&en(Le,mb);let Vo={show:!0},
qs={show:!1};function gr(u,p){if(p==0&&(on||!he.live||s==2))return xs;let g=[],b=yn("tr",hb,Ut,Ut.childNodes[p]);en(b,u.class),u.show||en(b,Wo);let _=yn("th",null,b);if(et.show){let P=fn(gb,_);if(p>0){
let A=et.width(o,p);A&&(P.style.border=A+"px "+et.dash(o,p)+" "+et.stroke(o,p)),P.style.background=et.fill(o,p)}}let v=fn(cd,_);u.label instanceof HTMLElement?v.appendChild(u.label):v.textContent=u.label,
p>0&&(et.show||(v.style.color=u.width>0?et.stroke(o,p):et.fill(o,p)),Rt("click",_,P=>{if(J._lock)return;wo(P);let A=x.indexOf(u);if((P.ctrlKey||P.metaKey)!=he.isolate){let F=x.some((I,z)=>z>0&&z!=A&&I.
show);x.forEach((I,z)=>{z>0&&On(z,F?z==A?Vo:qs:Vo,!0,ft.setSeries)})}else On(A,{show:!u.show},!0,ft.setSeries)},!1),Qo&&Rt(pd,_,P=>{J._lock||(wo(P),On(x.indexOf(u),as,!0,ft.setSeries))},!1));for(var T in In){
let P=yn("td",bb,b);P.textContent="--",g.push(P)}return[b,g]}let $o=new Map;function Rt(u,p,g,b=!0){let _=$o.get(p)||{},v=J.bind[u](o,p,g,b);v&&(Bo(u,p,_[u]=v),$o.set(p,_))}function Uo(u,p,g){let b=$o.
get(p)||{};for(let _ in b)(u==null||_==u)&&(gi(_,p,b[_]),delete b[_]);u==null&&$o.delete(p)}let Wn=0,ho=0,pe=0,H=0,ze=0,mt=0,Jo=ze,go=mt,Sn=pe,bo=H,Jt=0,sn=0,Ht=0,mn=0;o.bbox={};let Wl=!1,br=!1,Go=!1,
_o=!1,_r=!1,rn=!1;function Bl(u,p,g){(g||u!=o.width||p!=o.height)&&ec(u,p),es(!1),Go=!0,br=!0,ts()}function ec(u,p){o.width=Wn=pe=u,o.height=ho=H=p,ze=mt=0,a$(),i$();let g=o.bbox;Jt=g.left=Do(ze*Re,.5),
sn=g.top=Do(mt*Re,.5),Ht=g.width=Do(pe*Re,.5),mn=g.height=Do(H*Re,.5)}let s$=3;function r$(){let u=!1,p=0;for(;!u;){p++;let g=g$(p),b=b$(p);u=p==s$||g&&b,u||(ec(o.width,o.height),br=!0)}}function l$({
width:u,height:p}){Bl(u,p)}o.setSize=l$;function a$(){let u=!1,p=!1,g=!1,b=!1;C.forEach((_,v)=>{if(_.show&&_._show){let{side:T,_size:P}=_,A=T%2,F=_.label!=null?_.labelSize:0,I=P+F;I>0&&(A?(pe-=I,T==3?
(ze+=I,b=!0):g=!0):(H-=I,T==0?(mt+=I,u=!0):p=!0))}}),yo[0]=u,yo[1]=g,yo[2]=p,yo[3]=b,pe-=eo[1]+eo[3],ze+=eo[3],H-=eo[2]+eo[0],mt+=eo[0]}function i$(){let u=ze+pe,p=mt+H,g=ze,b=mt;function _(v,T){switch(v){case 1:
return u+=T,u-T;case 2:return p+=T,p-T;case 3:return g-=T,g+T;case 0:return b-=T,b+T}}C.forEach((v,T)=>{if(v.show&&v._show){let P=v.side;v._pos=_(P,v._size),v.label!=null&&(v._lpos=_(P,v.labelSize))}})}
if(J.dataIdx==null){let u=J.hover,p=u.skip=new Set(u.skip??[]);p.add(void 0);let g=u.prox=ve(u.prox),b=u.bias??=0;J.dataIdx=(_,v,T,P)=>{if(v==0)return T;let A=T,F=g(_,v,T,P)??He,I=F>=0&&F<He,z=R.ori==
0?pe:H,re=J.left,Ae=t[0],Ce=t[v];if(p.has(Ce[T])){A=null;let we=null,ee=null,G;if(b==0||b==-1)for(G=T;we==null&&G-- >0;)p.has(Ce[G])||(we=G);if(b==0||b==1)for(G=T;ee==null&&G++<Ce.length;)p.has(Ce[G])||
(ee=G);if(we!=null||ee!=null)if(I){let Ke=we==null?-1/0:D(Ae[we],R,z,0),ct=ee==null?1/0:D(Ae[ee],R,z,0),vt=re-Ke,De=ct-re;vt<=De?vt<=F&&(A=we):De<=F&&(A=ee)}else A=ee==null?we:we==null?ee:T-we<=ee-T?we:
ee}else I&&ht(re-D(Ae[T],R,z,0))>F&&(A=null);return A}}let wo=u=>{J.event=u};J.idxs=Fe,J._lock=!1;let Pt=J.points;Pt.show=ve(Pt.show),Pt.size=ve(Pt.size),Pt.stroke=ve(Pt.stroke),Pt.width=ve(Pt.width),
Pt.fill=ve(Pt.fill);let Tn=o.focus=dt({},e.focus||{alpha:.3},J.focus),Qo=Tn.prox>=0,Ko=Qo&&Pt.one,ln=[],Yo=[],Zo=[];function tc(u,p){let g=Pt.show(o,p);if(g instanceof HTMLElement)return en(g,db),en(g,
u.class),Fn(g,-10,-10,pe,H),w.insertBefore(g,ln[p]),g}function nc(u,p){if(s==1||p>0){let g=s==1&&S[u.scale].time,b=u.value;u.value=g?Md(b)?Ld(ke,Rd(b,Q)):b||Pe:b||T0,u.label=u.label||(g?b0:g0)}if(Ko||
p>0){u.width=u.width==null?1:u.width,u.paths=u.paths||W0||Cb,u.fillTo=ve(u.fillTo||N0),u.pxAlign=+Ee(u.pxAlign,y),u.pxRound=zd(u.pxAlign),u.stroke=ve(u.stroke||null),u.fill=ve(u.fill||null),u._stroke=
u._fill=u._paths=u._focus=null;let g=O0(Wt(1,u.width),1),b=u.points=dt({},{size:g,width:Wt(1,g*.2),stroke:u.stroke,space:g*2,paths:B0,_stroke:null,_fill:null},u.points);b.show=ve(b.show),b.filter=ve(b.
filter),b.fill=ve(b.fill),b.stroke=ve(b.stroke),b.paths=ve(b.paths),b.pxAlign=u.pxAlign}if(pt){let g=gr(u,p);st.splice(p,0,g[0]),xn.splice(p,0,g[1]),he.values.push(null)}if(At){Fe.splice(p,0,null);let g=null;
Ko?p==0&&(g=tc(u,p)):p>0&&(g=tc(u,p)),ln.splice(p,0,g),Yo.splice(p,0,0),Zo.splice(p,0,0)}yt("addSeries",p)}function c$(u,p){p=p??x.length,u=s==1?ki(u,p,Fd,Hd):ki(u,p,{},Bd),x.splice(p,0,u),nc(x[p],p)}
o.addSeries=c$;function u$(u){if(x.splice(u,1),pt){he.values.splice(u,1),xn.splice(u,1);let p=st.splice(u,1)[0];Uo(null,p.firstChild),p.remove()}At&&(Fe.splice(u,1),ln.splice(u,1)[0].remove(),Yo.splice(
u,1),Zo.splice(u,1)),yt("delSeries",u)}o.delSeries=u$;let yo=[!1,!1,!1,!1];function f$(u,p){if(u._show=u.show,u.show){let g=u.side%2,b=S[u.scale];b==null&&(u.scale=g?x[1].scale:q,b=S[u.scale]);let _=b.
time;u.size=ve(u.size),u.space=ve(u.space),u.rotate=ve(u.rotate),po(u.incrs)&&u.incrs.forEach(T=>{!mo.has(T)&&mo.set(T,op(T))}),u.incrs=ve(u.incrs||(b.distr==2?Zb:_?O==1?e0:o0:Io)),u.splits=ve(u.splits||
(_&&b.distr==1?Bt:b.distr==3?_i:b.distr==4?y0:w0)),u.stroke=ve(u.stroke),u.grid.stroke=ve(u.grid.stroke),u.ticks.stroke=ve(u.ticks.stroke),u.border.stroke=ve(u.border.stroke);let v=u.values;u.values=po(
v)&&!po(v[0])?ve(v):_?po(v)?Ad(ke,Ed(v,Q)):Md(v)?l0(ke,v):v||Xe:v||_0,u.filter=ve(u.filter||(b.distr>=3&&b.log==10?x0:b.distr==3&&b.log==2?S0:tp)),u.font=Gd(u.font),u.labelFont=Gd(u.labelFont),u._size=
u.size(o,null,p,0),u._space=u._rotate=u._incrs=u._found=u._splits=u._values=null,u._size>0&&(yo[p]=!0,u._el=fn(ib,h))}}function Fs(u,p,g,b){let[_,v,T,P]=g,A=p%2,F=0;return A==0&&(P||v)&&(F=p==0&&!_||p==
2&&!T?$t(qd.size/3):0),A==1&&(_||T)&&(F=p==1&&!v||p==3&&!P?$t(Id.size/2):0),F}let oc=o.padding=(e.padding||[Fs,Fs,Fs,Fs]).map(u=>ve(Ee(u,Fs))),eo=o._padding=oc.map((u,p)=>u(o,p,yo,0)),Ot,gt=null,bt=null,
wr=s==1?x[0].idxs:null,$n=null,Ds=!1;function sc(u,p){if(t=u??[],o.data=o._data=t,s==2){Ot=0;for(let g=1;g<x.length;g++)Ot+=t[g][0].length}else{t.length==0&&(o.data=o._data=t=[[]]),$n=t[0],Ot=$n.length;
let g=t;if(X==2){g=t.slice();let b=g[0]=Array(Ot);for(let _=0;_<Ot;_++)b[_]=_}o._data=t=g}if(es(!0),yt("setData"),X==2&&(Go=!0),p!==!1){let g=R;g.auto(o,Ds)?Hl():no(q,g.min,g.max),_o=_o||J.left>=0,rn=
!0,ts()}}o.setData=sc;function Hl(){Ds=!0;let u,p;s==1&&(Ot>0?(gt=wr[0]=0,bt=wr[1]=Ot-1,u=t[0][gt],p=t[0][bt],X==2?(u=gt,p=bt):u==p&&(X==3?[u,p]=vl(u,u,R.log,!1):X==4?[u,p]=Oi(u,u,R.log,!1):R.time?p=u+
$t(86400/O):[u,p]=_l(u,p,Mi,!0))):(gt=wr[0]=u=null,bt=wr[1]=p=null)),no(q,u,p)}let yr,Xo,jl,zl,Vl,Ul,Jl,Gl,Ql,jt;function rc(u,p,g,b,_,v){u??=fd,g??=Ci,b??="butt",_??=fd,v??="round",u!=yr&&(m.strokeStyle=
yr=u),_!=Xo&&(m.fillStyle=Xo=_),p!=jl&&(m.lineWidth=jl=p),v!=Vl&&(m.lineJoin=Vl=v),b!=Ul&&(m.lineCap=Ul=b),g!=zl&&m.setLineDash(zl=g)}function lc(u,p,g,b){p!=Xo&&(m.fillStyle=Xo=p),u!=Jl&&(m.font=Jl=u),
g!=Gl&&(m.textAlign=Gl=g),b!=Ql&&(m.textBaseline=Ql=b)}function Kl(u,p,g,b,_=0){if(b.length>0&&u.auto(o,Ds)&&(p==null||p.min==null)){let v=Ee(gt,0),T=Ee(bt,b.length-1),P=g.min==null?xb(b,v,T,_,u.distr==
3):[g.min,g.max];u.min=kn(u.min,g.min=P[0]),u.max=Wt(u.max,g.max=P[1])}}let ac={min:null,max:null};function d$(){for(let b in S){let _=S[b];K[b]==null&&(_.min==null||K[q]!=null&&_.auto(o,Ds))&&(K[b]=ac)}
for(let b in S){let _=S[b];K[b]==null&&_.from!=null&&K[_.from]!=null&&(K[b]=ac)}K[q]!=null&&es(!0);let u={};for(let b in K){let _=K[b];if(_!=null){let v=u[b]=Ss(S[b],Ab);if(_.min!=null)dt(v,_);else if(b!=
q||s==2)if(Ot==0&&v.from==null){let T=v.range(o,null,null,b);v.min=T[0],v.max=T[1]}else v.min=He,v.max=-He}}if(Ot>0){x.forEach((b,_)=>{if(s==1){let v=b.scale,T=K[v];if(T==null)return;let P=u[v];if(_==
0){let A=P.range(o,P.min,P.max,v);P.min=A[0],P.max=A[1],gt=vn(P.min,t[0]),bt=vn(P.max,t[0]),bt-gt>1&&(t[0][gt]<P.min&&gt++,t[0][bt]>P.max&&bt--),b.min=$n[gt],b.max=$n[bt]}else b.show&&b.auto&&Kl(P,T,b,
t[_],b.sorted);b.idxs[0]=gt,b.idxs[1]=bt}else if(_>0&&b.show&&b.auto){let[v,T]=b.facets,P=v.scale,A=T.scale,[F,I]=t[_],z=u[P],re=u[A];z!=null&&Kl(z,K[P],v,F,v.sorted),re!=null&&Kl(re,K[A],T,I,T.sorted),
b.min=T.min,b.max=T.max}});for(let b in u){let _=u[b],v=K[b];if(_.from==null&&(v==null||v.min==null)){let T=_.range(o,_.min==He?null:_.min,_.max==-He?null:_.max,b);_.min=T[0],_.max=T[1]}}}for(let b in u){
let _=u[b];if(_.from!=null){let v=u[_.from];if(v.min==null)_.min=_.max=null;else{let T=_.range(o,v.min,v.max,b);_.min=T[0],_.max=T[1]}}}let p={},g=!1;for(let b in u){let _=u[b],v=S[b];if(v.min!=_.min||
v.max!=_.max){v.min=_.min,v.max=_.max;let T=v.distr;v._min=T==3?Gn(v.min):T==4?ui(v.min,v.asinh):T==100?v.fwd(v.min):v.min,v._max=T==3?Gn(v.max):T==4?ui(v.max,v.asinh):T==100?v.fwd(v.max):v.max,p[b]=g=
!0}}if(g){x.forEach((b,_)=>{s==2?_>0&&p.y&&(b._paths=null):p[b.scale]&&(b._paths=null)});for(let b in p)Go=!0,yt("setScale",b);At&&J.left>=0&&(_o=rn=!0)}for(let b in K)K[b]=null}function p$(u){let p=bi(
gt-1,0,Ot-1),g=bi(bt+1,0,Ot-1);for(;u[p]==null&&p>0;)p--;for(;u[g]==null&&g<Ot-1;)g++;return[p,g]}function m$(){if(Ot>0){let u=x.some(p=>p._focus)&&jt!=Tn.alpha;u&&(m.globalAlpha=jt=Tn.alpha),x.forEach(
(p,g)=>{if(g>0&&p.show&&(ic(g,!1),ic(g,!0),p._paths==null)){let b=jt;jt!=p.alpha&&(m.globalAlpha=jt=p.alpha);let _=s==2?[0,t[g][0].length-1]:p$(t[g]);p._paths=p.paths(o,g,_[0],_[1]),jt!=b&&(m.globalAlpha=
jt=b)}}),x.forEach((p,g)=>{if(g>0&&p.show){let b=jt;jt!=p.alpha&&(m.globalAlpha=jt=p.alpha),p._paths!=null&&cc(g,!1);{let _=p._paths!=null?p._paths.gaps:null,v=p.points.show(o,g,gt,bt,_),T=p.points.filter(
o,g,v,_);(v||T)&&(p.points._paths=p.points.paths(o,g,gt,bt,T),cc(g,!0))}jt!=b&&(m.globalAlpha=jt=b),yt("drawSeries",g)}}),u&&(m.globalAlpha=jt=1)}}function ic(u,p){let g=p?x[u].points:x[u];g._stroke=g.
stroke(o,u),g._fill=g.fill(o,u)}function cc(u,p){let g=p?x[u].points:x[u],{stroke:b,fill:_,clip:v,flags:T,_stroke:P=g._stroke,_fill:A=g._fill,_width:F=g.width}=g._paths;F=je(F*Re,3);let I=null,z=F%2/2;
p&&A==null&&(A=F>0?"#fff":P);let re=g.pxAlign==1&&z>0;if(re&&m.translate(z,z),!p){let Ae=Jt-F/2,Ce=sn-F/2,we=Ht+F,ee=mn+F;I=new Path2D,I.rect(Ae,Ce,we,ee)}p?Yl(P,F,g.dash,g.cap,A,b,_,T,v):$$(u,P,F,g.dash,
g.cap,A,b,_,T,I,v),re&&m.translate(-z,-z)}function $$(u,p,g,b,_,v,T,P,A,F,I){let z=!1;A!=0&&V.forEach((re,Ae)=>{if(re.series[0]==u){let Ce=x[re.series[1]],we=t[re.series[1]],ee=(Ce._paths||mr).band;po(
ee)&&(ee=re.dir==1?ee[0]:ee[1]);let G,Ke=null;Ce.show&&ee&&Tb(we,gt,bt)?(Ke=re.fill(o,Ae)||v,G=Ce._paths.clip):ee=null,Yl(p,g,b,_,Ke,T,P,A,F,I,G,ee),z=!0}}),z||Yl(p,g,b,_,v,T,P,A,F,I)}let uc=Ts|yi;function Yl(u,p,g,b,_,v,T,P,A,F,I,z){
rc(u,p,g,b,_),(A||F||z)&&(m.save(),A&&m.clip(A),F&&m.clip(F)),z?(P&uc)==uc?(m.clip(z),I&&m.clip(I),kr(_,T),vr(u,v,p)):P&yi?(kr(_,T),m.clip(z),vr(u,v,p)):P&Ts&&(m.save(),m.clip(z),I&&m.clip(I),kr(_,T),
m.restore(),vr(u,v,p)):(kr(_,T),vr(u,v,p)),(A||F||z)&&m.restore()}function vr(u,p,g){g>0&&(p instanceof Map?p.forEach((b,_)=>{m.strokeStyle=yr=_,m.stroke(b)}):p!=null&&u&&m.stroke(p))}function kr(u,p){
p instanceof Map?p.forEach((g,b)=>{m.fillStyle=Xo=b,m.fill(g)}):p!=null&&u&&m.fill(p)}function h$(u,p,g,b){let _=C[u],v;if(b<=0)v=[0,0];else{let T=_._space=_.space(o,u,p,g,b),P=_._incrs=_.incrs(o,u,p,
g,b,T);v=J0(p,g,P,b,T)}return _._found=v}function Zl(u,p,g,b,_,v,T,P,A,F){let I=T%2/2;y==1&&m.translate(I,I),rc(P,T,A,F,P),m.beginPath();let z,re,Ae,Ce,we=_+(b==0||b==3?-v:v);g==0?(re=_,Ce=we):(z=_,Ae=
we);for(let ee=0;ee<u.length;ee++)p[ee]!=null&&(g==0?z=Ae=u[ee]:re=Ce=u[ee],m.moveTo(z,re),m.lineTo(Ae,Ce));m.stroke(),y==1&&m.translate(-I,-I)}function g$(u){let p=!0;return C.forEach((g,b)=>{if(!g.show)
return;let _=S[g.scale];if(_.min==null){g._show&&(p=!1,g._show=!1,es(!1));return}else g._show||(p=!1,g._show=!0,es(!1));let v=g.side,T=v%2,{min:P,max:A}=_,[F,I]=h$(b,P,A,T==0?pe:H);if(I==0)return;let z=_.
distr==2,re=g._splits=g.splits(o,b,P,A,F,I,z),Ae=_.distr==2?re.map(G=>$n[G]):re,Ce=_.distr==2?$n[re[1]]-$n[re[0]]:F,we=g._values=g.values(o,g.filter(o,Ae,b,I,Ce),b,I,Ce);g._rotate=v==2?g.rotate(o,we,b,
I):0;let ee=g._size;g._size=dn(g.size(o,we,b,u)),ee!=null&&g._size!=ee&&(p=!1)}),p}function b$(u){let p=!0;return oc.forEach((g,b)=>{let _=g(o,b,yo,u);_!=eo[b]&&(p=!1),eo[b]=_}),p}function _$(){for(let u=0;u<
C.length;u++){let p=C[u];if(!p.show||!p._show)continue;let g=p.side,b=g%2,_,v,T=p.stroke(o,u),P=g==0||g==3?-1:1,[A,F]=p._found;if(p.label!=null){let qt=p.labelGap*P,Kt=$t((p._lpos+qt)*Re);lc(p.labelFont[0],
T,"center",g==2?"top":ud),m.save(),b==1?(_=v=0,m.translate(Kt,$t(sn+mn/2)),m.rotate((g==3?-gl:gl)/2)):(_=$t(Jt+Ht/2),v=Kt);let xo=Xd(p.label)?p.label(o,u,A,F):p.label;m.fillText(xo,_,v),m.restore()}if(F==
0)continue;let I=S[p.scale],z=b==0?Ht:mn,re=b==0?Jt:sn,Ae=p._splits,Ce=I.distr==2?Ae.map(qt=>$n[qt]):Ae,we=I.distr==2?$n[Ae[1]]-$n[Ae[0]]:A,ee=p.ticks,G=p.border,Ke=ee.show?ee.size:0,ct=$t(Ke*Re),vt=$t(
(p.alignTo==2?p._size-Ke-p.gap:p.gap)*Re),De=p._rotate*-gl/180,ut=k(p._pos*Re),Gt=(ct+vt)*P,Lt=ut+Gt;v=b==0?Lt:0,_=b==1?Lt:0;let an=p.font[0],hn=p.align==1?ws:p.align==2?ai:De>0?ws:De<0?ai:b==0?"cente\
r":g==3?ai:ws,Pn=De||b==1?"middle":g==2?"top":ud;lc(an,T,hn,Pn);let Qt=p.font[1]*p.lineGap,cn=Ae.map(qt=>k(i(qt,I,z,re))),gn=p._values;for(let qt=0;qt<gn.length;qt++){let Kt=gn[qt];if(Kt!=null){b==0?_=
cn[qt]:v=cn[qt],Kt=""+Kt;let xo=Kt.indexOf(`
`)==-1?[Kt]:Kt.split(/\n/gm);for(let Ft=0;Ft<xo.length;Ft++){let Pc=xo[Ft];De?(m.save(),m.translate(_,v+Ft*Qt),m.rotate(De),m.fillText(Pc,0,0),m.restore()):m.fillText(Pc,_,v+Ft*Qt)}}}ee.show&&Zl(cn,ee.
filter(o,Ce,u,F,we),b,g,ut,ct,je(ee.width*Re,3),ee.stroke(o,u),ee.dash,ee.cap);let Cn=p.grid;Cn.show&&Zl(cn,Cn.filter(o,Ce,u,F,we),b,b==0?2:1,b==0?sn:Jt,b==0?mn:Ht,je(Cn.width*Re,3),Cn.stroke(o,u),Cn.
dash,Cn.cap),G.show&&Zl([ut],[1],b==0?1:0,b==0?1:2,b==1?sn:Jt,b==1?mn:Ht,je(G.width*Re,3),G.stroke(o,u),G.dash,G.cap)}yt("drawAxes")}function es(u){x.forEach((p,g)=>{g>0&&(p._paths=null,u&&(s==1?(p.min=
null,p.max=null):p.facets.forEach(b=>{b.min=null,b.max=null})))})}let xr=!1,Xl=!1,Is=[];function w$(){Xl=!1;for(let u=0;u<Is.length;u++)yt(...Is[u]);Is.length=0}function ts(){xr||(Wb(fc),xr=!0)}function y$(u,p=!1){
xr=!0,Xl=p,u(o),fc(),p&&Is.length>0&&queueMicrotask(w$)}o.batch=y$;function fc(){if(Wl&&(d$(),Wl=!1),Go&&(r$(),Go=!1),br){if(Ze($,ws,ze),Ze($,"top",mt),Ze($,ur,pe),Ze($,fr,H),Ze(w,ws,ze),Ze(w,"top",mt),
Ze(w,ur,pe),Ze(w,fr,H),Ze(h,ur,Wn),Ze(h,fr,ho),d.width=$t(Wn*Re),d.height=$t(ho*Re),C.forEach(({_el:u,_show:p,_size:g,_pos:b,side:_})=>{if(u!=null)if(p){let v=_===3||_===0?g:0,T=_%2==1;Ze(u,T?"left":"\
top",b-v),Ze(u,T?"width":"height",g),Ze(u,T?"top":"left",T?mt:ze),Ze(u,T?"height":"width",T?H:pe),hi(u,Wo)}else en(u,Wo)}),yr=Xo=jl=Vl=Ul=Jl=Gl=Ql=zl=null,jt=1,Hs(!0),ze!=Jo||mt!=go||pe!=Sn||H!=bo){es(
!1);let u=pe/Sn,p=H/bo;if(At&&!_o&&J.left>=0){J.left*=u,J.top*=p,ns&&Fn(ns,$t(J.left),0,pe,H),os&&Fn(os,0,$t(J.top),pe,H);for(let g=0;g<ln.length;g++){let b=ln[g];b!=null&&(Yo[g]*=u,Zo[g]*=p,Fn(b,dn(Yo[g]),
dn(Zo[g]),pe,H))}}if(Qe.show&&!_r&&Qe.left>=0&&Qe.width>0){Qe.left*=u,Qe.width*=u,Qe.top*=p,Qe.height*=p;for(let g in ra)Ze(ls,g,Qe[g])}Jo=ze,go=mt,Sn=pe,bo=H}yt("setSize"),br=!1}Wn>0&&ho>0&&(m.clearRect(
0,0,d.width,d.height),yt("drawClear"),Y.forEach(u=>u()),yt("draw")),Qe.show&&_r&&(Sr(Qe),_r=!1),At&&_o&&(ko(null,!0,!1),_o=!1),he.show&&he.live&&rn&&(oa(),rn=!1),c||(c=!0,o.status=1,yt("ready")),Ds=!1,
xr=!1}o.redraw=(u,p)=>{Go=p||!1,u!==!1?no(q,R.min,R.max):ts()};function ea(u,p){let g=S[u];if(g.from==null){if(Ot==0){let b=g.range(o,p.min,p.max,u);p.min=b[0],p.max=b[1]}if(p.min>p.max){let b=p.min;p.
min=p.max,p.max=b}if(Ot>1&&p.min!=null&&p.max!=null&&p.max-p.min<1e-16)return;u==q&&g.distr==2&&Ot>0&&(p.min=vn(p.min,t[0]),p.max=vn(p.max,t[0]),p.min==p.max&&p.max++),K[u]=p,Wl=!0,ts()}}o.setScale=ea;
let ta,na,ns,os,dc,pc,ss,rs,mc,$c,Ge,tt,to=!1,Mt=J.drag,_t=Mt.x,wt=Mt.y;At&&(J.x&&(ta=fn(ub,w)),J.y&&(na=fn(fb,w)),R.ori==0?(ns=ta,os=na):(ns=na,os=ta),Ge=J.left,tt=J.top);let Qe=o.select=dt({show:!0,
over:!0,left:0,width:0,top:0,height:0},e.select),ls=Qe.show?fn(cb,Qe.over?w:$):null;function Sr(u,p){if(Qe.show){for(let g in u)Qe[g]=u[g],g in ra&&Ze(ls,g,u[g]);p!==!1&&yt("setSelect")}}o.setSelect=Sr;
function v$(u){if(x[u].show)pt&&hi(st[u],Wo);else if(pt&&en(st[u],Wo),At){let g=Ko?ln[0]:ln[u];g!=null&&Fn(g,-10,-10,pe,H)}}function no(u,p,g){ea(u,{min:p,max:g})}function On(u,p,g,b){p.focus!=null&&O$(
u),p.show!=null&&x.forEach((_,v)=>{v>0&&(u==v||u==null)&&(_.show=p.show,v$(v),s==2?(no(_.facets[0].scale,null,null),no(_.facets[1].scale,null,null)):no(_.scale,null,null),ts())}),g!==!1&&yt("setSeries",
u,p),b&&js("setSeries",o,u,p)}o.setSeries=On;function k$(u,p){dt(V[u],p)}function x$(u,p){u.fill=ve(u.fill||null),u.dir=Ee(u.dir,-1),p=p??V.length,V.splice(p,0,u)}function S$(u){u==null?V.length=0:V.splice(
u,1)}o.addBand=x$,o.setBand=k$,o.delBand=S$;function T$(u,p){x[u].alpha=p,At&&ln[u]!=null&&(ln[u].style.opacity=p),pt&&st[u]&&(st[u].style.opacity=p)}let Bn,oo,vo,as={focus:!0};function O$(u){if(u!=vo){
let p=u==null,g=Tn.alpha!=1;x.forEach((b,_)=>{if(s==1||_>0){let v=p||_==0||_==u;b._focus=p?null:v,g&&T$(_,v?1:Tn.alpha)}}),vo=u,g&&ts()}}pt&&Qo&&Rt(md,Le,u=>{J._lock||(wo(u),vo!=null&&On(null,as,!0,ft.
setSeries))});function Mn(u,p,g){let b=S[p];g&&(u=u/Re-(b.ori==1?mt:ze));let _=pe;b.ori==1&&(_=H,u=_-u),b.dir==-1&&(u=_-u);let v=b._min,T=b._max,P=u/_,A=v+(T-v)*P,F=b.distr;return F==3?ks(10,A):F==4?Mb(
A,b.asinh):F==100?b.bwd(A):A}function M$(u,p){let g=Mn(u,q,p);return vn(g,t[0],gt,bt)}o.valToIdx=u=>vn(u,t[0]),o.posToIdx=M$,o.posToVal=Mn,o.valToPos=(u,p,g)=>S[p].ori==0?r(u,S[p],g?Ht:pe,g?Jt:0):a(u,
S[p],g?mn:H,g?sn:0),o.setCursor=(u,p,g)=>{Ge=u.left,tt=u.top,ko(null,p,g)};function hc(u,p){Ze(ls,ws,Qe.left=u),Ze(ls,ur,Qe.width=p)}function gc(u,p){Ze(ls,"top",Qe.top=u),Ze(ls,fr,Qe.height=p)}let Ws=R.
ori==0?hc:gc,Bs=R.ori==1?hc:gc;function P$(){if(pt&&he.live)for(let u=s==2?1:0;u<x.length;u++){if(u==0&&on)continue;let p=he.values[u],g=0;for(let b in p)xn[u][g++].firstChild.nodeValue=p[b]}}function oa(u,p){
if(u!=null&&(u.idxs?u.idxs.forEach((g,b)=>{Fe[b]=g}):Eb(u.idx)||Fe.fill(u.idx),he.idx=Fe[0]),pt&&he.live){for(let g=0;g<x.length;g++)(g>0||s==1&&!on)&&C$(g,Fe[g]);P$()}rn=!1,p!==!1&&yt("setLegend")}o.
setLegend=oa;function C$(u,p){let g=x[u],b=u==0&&X==2?$n:t[u],_;on?_=g.values(o,u,p)??Xn:(_=g.value(o,p==null?null:b[p],u,p),_=_==null?Xn:{_}),he.values[u]=_}function ko(u,p,g){mc=Ge,$c=tt,[Ge,tt]=J.move(
o,Ge,tt),J.left=Ge,J.top=tt,At&&(ns&&Fn(ns,$t(Ge),0,pe,H),os&&Fn(os,0,$t(tt),pe,H));let b,_=gt>bt;Bn=He,oo=null;let v=R.ori==0?pe:H,T=R.ori==1?pe:H;if(Ge<0||Ot==0||_){b=J.idx=null;for(let P=0;P<x.length;P++){
let A=ln[P];A!=null&&Fn(A,-10,-10,pe,H)}Qo&&On(null,as,!0,u==null&&ft.setSeries),he.live&&(Fe.fill(b),rn=!0)}else{let P,A,F;s==1&&(P=R.ori==0?Ge:tt,A=Mn(P,q),b=J.idx=vn(A,t[0],gt,bt),F=D(t[0][b],R,v,0));
let I=-10,z=-10,re=0,Ae=0,Ce=!0,we="",ee="";for(let G=s==2?1:0;G<x.length;G++){let Ke=x[G],ct=Fe[G],vt=ct==null?null:s==1?t[G][ct]:t[G][1][ct],De=J.dataIdx(o,G,b,A),ut=De==null?null:s==1?t[G][De]:t[G][1][De];
if(rn=rn||ut!=vt||De!=ct,Fe[G]=De,G>0&&Ke.show){let Gt=De==null?-10:De==b?F:D(s==1?t[0][De]:t[G][0][De],R,v,0),Lt=ut==null?-10:te(ut,s==1?S[Ke.scale]:S[Ke.facets[1].scale],T,0);if(Qo&&ut!=null){let an=R.
ori==1?Ge:tt,hn=ht(Tn.dist(o,G,De,Lt,an));if(hn<Bn){let Pn=Tn.bias;if(Pn!=0){let Qt=Mn(an,Ke.scale),cn=ut>=0?1:-1,gn=Qt>=0?1:-1;gn==cn&&(gn==1?Pn==1?ut>=Qt:ut<=Qt:Pn==1?ut<=Qt:ut>=Qt)&&(Bn=hn,oo=G)}else
Bn=hn,oo=G}}if(rn||Ko){let an,hn;R.ori==0?(an=Gt,hn=Lt):(an=Lt,hn=Gt);let Pn,Qt,cn,gn,Cn,qt,Kt=!0,xo=Pt.bbox;if(xo!=null){Kt=!1;let Ft=xo(o,G);cn=Ft.left,gn=Ft.top,Pn=Ft.width,Qt=Ft.height}else cn=an,
gn=hn,Pn=Qt=Pt.size(o,G);if(qt=Pt.fill(o,G),Cn=Pt.stroke(o,G),Ko)G==oo&&Bn<=Tn.prox&&(I=cn,z=gn,re=Pn,Ae=Qt,Ce=Kt,we=qt,ee=Cn);else{let Ft=ln[G];Ft!=null&&(Yo[G]=cn,Zo[G]=gn,yd(Ft,Pn,Qt,Kt),_d(Ft,qt,Cn),
Fn(Ft,dn(cn),dn(gn),pe,H))}}}}if(Ko){let G=Tn.prox,Ke=vo==null?Bn<=G:Bn>G||oo!=vo;if(rn||Ke){let ct=ln[0];ct!=null&&(Yo[0]=I,Zo[0]=z,yd(ct,re,Ae,Ce),_d(ct,we,ee),Fn(ct,dn(I),dn(z),pe,H))}}}if(Qe.show&&
to)if(u!=null){let[P,A]=ft.scales,[F,I]=ft.match,[z,re]=u.cursor.sync.scales,Ae=u.cursor.drag;if(_t=Ae._x,wt=Ae._y,_t||wt){let{left:Ce,top:we,width:ee,height:G}=u.select,Ke=u.scales[z].ori,ct=u.posToVal,
vt,De,ut,Gt,Lt,an=P!=null&&F(P,z),hn=A!=null&&I(A,re);an&&_t?(Ke==0?(vt=Ce,De=ee):(vt=we,De=G),ut=S[P],Gt=D(ct(vt,z),ut,v,0),Lt=D(ct(vt+De,z),ut,v,0),Ws(kn(Gt,Lt),ht(Lt-Gt))):Ws(0,v),hn&&wt?(Ke==1?(vt=
Ce,De=ee):(vt=we,De=G),ut=S[A],Gt=te(ct(vt,re),ut,T,0),Lt=te(ct(vt+De,re),ut,T,0),Bs(kn(Gt,Lt),ht(Lt-Gt))):Bs(0,T)}else la()}else{let P=ht(mc-dc),A=ht($c-pc);if(R.ori==1){let re=P;P=A,A=re}_t=Mt.x&&P>=
Mt.dist,wt=Mt.y&&A>=Mt.dist;let F=Mt.uni;F!=null?_t&&wt&&(_t=P>=F,wt=A>=F,!_t&&!wt&&(A>P?wt=!0:_t=!0)):Mt.x&&Mt.y&&(_t||wt)&&(_t=wt=!0);let I,z;_t&&(R.ori==0?(I=ss,z=Ge):(I=rs,z=tt),Ws(kn(I,z),ht(z-I)),
wt||Bs(0,T)),wt&&(R.ori==1?(I=ss,z=Ge):(I=rs,z=tt),Bs(kn(I,z),ht(z-I)),_t||Ws(0,v)),!_t&&!wt&&(Ws(0,0),Bs(0,0))}if(Mt._x=_t,Mt._y=wt,u==null){if(g){if(Mc!=null){let[P,A]=ft.scales;ft.values[0]=P!=null?
Mn(R.ori==0?Ge:tt,P):null,ft.values[1]=A!=null?Mn(R.ori==1?Ge:tt,A):null}js(ii,o,Ge,tt,pe,H,b)}if(Qo){let P=g&&ft.setSeries,A=Tn.prox;vo==null?Bn<=A&&On(oo,as,!0,P):Bn>A?On(null,as,!0,P):oo!=vo&&On(oo,
as,!0,P)}}rn&&(he.idx=b,oa()),p!==!1&&yt("setCursor")}let so=null;Object.defineProperty(o,"rect",{get(){return so==null&&Hs(!1),so}});function Hs(u=!1){u?so=null:(so=w.getBoundingClientRect(),yt("sync\
Rect",so))}function bc(u,p,g,b,_,v,T){J._lock||to&&u!=null&&u.movementX==0&&u.movementY==0||(sa(u,p,g,b,_,v,T,!1,u!=null),u!=null?ko(null,!0,!0):ko(p,!0,!1))}function sa(u,p,g,b,_,v,T,P,A){if(so==null&&
Hs(!1),wo(u),u!=null)g=u.clientX-so.left,b=u.clientY-so.top;else{if(g<0||b<0){Ge=-10,tt=-10;return}let[F,I]=ft.scales,z=p.cursor.sync,[re,Ae]=z.values,[Ce,we]=z.scales,[ee,G]=ft.match,Ke=p.axes[0].side%
2==1,ct=R.ori==0?pe:H,vt=R.ori==1?pe:H,De=Ke?v:_,ut=Ke?_:v,Gt=Ke?b:g,Lt=Ke?g:b;if(Ce!=null?g=ee(F,Ce)?i(re,S[F],ct,0):-10:g=ct*(Gt/De),we!=null?b=G(I,we)?i(Ae,S[I],vt,0):-10:b=vt*(Lt/ut),R.ori==1){let an=g;
g=b,b=an}}A&&(p==null||p.cursor.event.type==ii)&&((g<=1||g>=pe-1)&&(g=Do(g,pe)),(b<=1||b>=H-1)&&(b=Do(b,H))),P?(dc=g,pc=b,[ss,rs]=J.move(o,g,b)):(Ge=g,tt=b)}let ra={width:0,height:0,left:0,top:0};function la(){
Sr(ra,!1)}let _c,wc,yc,vc;function kc(u,p,g,b,_,v,T){to=!0,_t=wt=Mt._x=Mt._y=!1,sa(u,p,g,b,_,v,T,!0,!1),u!=null&&(Rt(ci,mi,xc,!1),js(dd,o,ss,rs,pe,H,null));let{left:P,top:A,width:F,height:I}=Qe;_c=P,wc=
A,yc=F,vc=I}function xc(u,p,g,b,_,v,T){to=Mt._x=Mt._y=!1,sa(u,p,g,b,_,v,T,!1,!0);let{left:P,top:A,width:F,height:I}=Qe,z=F>0||I>0,re=_c!=P||wc!=A||yc!=F||vc!=I;if(z&&re&&Sr(Qe),Mt.setScale&&z&&re){let Ae=P,
Ce=F,we=A,ee=I;if(R.ori==1&&(Ae=A,Ce=I,we=P,ee=F),_t&&no(q,Mn(Ae,q),Mn(Ae+Ce,q)),wt)for(let G in S){let Ke=S[G];G!=q&&Ke.from==null&&Ke.min!=He&&no(G,Mn(we+ee,G),Mn(we,G))}la()}else J.lock&&(J._lock=!J.
_lock,ko(p,!0,u!=null));u!=null&&(Uo(ci,mi),js(ci,o,Ge,tt,pe,H,null))}function N$(u,p,g,b,_,v,T){if(J._lock)return;wo(u);let P=to;if(to){let A=!0,F=!0,I=10,z,re;R.ori==0?(z=_t,re=wt):(z=wt,re=_t),z&&re&&
(A=Ge<=I||Ge>=pe-I,F=tt<=I||tt>=H-I),z&&A&&(Ge=Ge<ss?0:pe),re&&F&&(tt=tt<rs?0:H),ko(null,!0,!0),to=!1}Ge=-10,tt=-10,Fe.fill(null),ko(null,!0,!0),P&&(to=P)}function Sc(u,p,g,b,_,v,T){J._lock||(wo(u),Hl(),
la(),u!=null&&js($d,o,Ge,tt,pe,H,null))}function Tc(){C.forEach(G0),Bl(o.width,o.height,!0)}Bo(bl,vs,Tc);let is={};is.mousedown=kc,is.mousemove=bc,is.mouseup=xc,is.dblclick=Sc,is.setSeries=(u,p,g,b)=>{
let _=ft.match[2];g=_(o,p,g),g!=-1&&On(g,b,!0,!1)},At&&(Rt(dd,w,kc),Rt(ii,w,bc),Rt(pd,w,u=>{wo(u),Hs(!1)}),Rt(md,w,N$),Rt($d,w,Sc),vi.add(o),o.syncRect=Hs);let Tr=o.hooks=e.hooks||{};function yt(u,p,g){
Xl?Is.push([u,p,g]):u in Tr&&Tr[u].forEach(b=>{b.call(null,o,p,g)})}(e.plugins||[]).forEach(u=>{for(let p in u.hooks)Tr[p]=(Tr[p]||[]).concat(u.hooks[p])});let Oc=(u,p,g)=>g,ft=dt({key:null,setSeries:!1,
filters:{pub:Td,sub:Td},scales:[q,x[1]?x[1].scale:null],match:[Od,Od,Oc],values:[null,null]},J.sync);ft.match.length==2&&ft.match.push(Oc),J.sync=ft;let Mc=ft.key,aa=kp(Mc);function js(u,p,g,b,_,v,T){
ft.filters.pub(u,p,g,b,_,v,T)&&aa.pub(u,p,g,b,_,v,T)}aa.sub(o);function E$(u,p,g,b,_,v,T){ft.filters.sub(u,p,g,b,_,v,T)&&is[u](null,p,g,b,_,v,T)}o.pub=E$;function A$(){aa.unsub(o),vi.delete(o),$o.clear(),
gi(bl,vs,Tc),f.remove(),Le?.remove(),yt("destroy")}o.destroy=A$;function ia(){yt("init",e,t),sc(t||e.data,!1),K[q]?ea(q,K[q]):Hl(),_r=Qe.show&&(Qe.width>0||Qe.height>0),_o=rn=!0,Bl(e.width,e.height)}return x.
forEach(nc),C.forEach(f$),n?n instanceof HTMLElement?(n.appendChild(f),ia()):n(o,ia):ia(),o}Tt.assign=dt;Tt.fmtNum=Pi;Tt.rangeNum=_l;Tt.rangeLog=vl;Tt.rangeAsinh=Oi;Tt.orient=jo;Tt.pxRatio=Re;Tt.join=
Ib;Tt.fmtDate=Ni,Tt.tzDate=Kb;Tt.sync=kp;{Tt.addGap=E0,Tt.clipGaps=Sl;let e=Tt.paths={points:Pp};e.linear=Np,e.stepped=L0,e.bars=q0,e.spline=D0}var Lp=150,Cs=[.001,.01,.1,1,10,60,600,3600,21600,86400,604800],Ns=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function Dn(e){let{title:t,times:n,lines:o,format:s,log:r}=e,
a=ue(null),i=ue(void 0),c=ue(e),[f,d]=j(null);c.current=e,xe(()=>{let h=a.current,$=new Tt({...Q0(()=>c.current,d),width:h.clientWidth,height:Lp},[[]],h);i.current=$;let w=new ResizeObserver(()=>$.setSize(
{width:h.clientWidth,height:Lp})),y=()=>$.redraw(!1,!0);return w.observe(h),addEventListener("theme",y),document.fonts.ready.then(y),()=>{w.disconnect(),removeEventListener("theme",y),$.destroy()}},[]),
xe(()=>{let h=o.map(({values:$})=>r?$.map(w=>w===null?w:Math.max(w,Cs[0])):$);i.current?.setData([n,...h])},[n]);let m=({values:h})=>(f===null?h.findLast($=>$!==null):h[f])??null;return l`<section class="card plot">
		<header>
			<h2>${t}</h2>
			<div class="aside">${f!==null&&n[f]?Se(n[f]):Ir()}</div>
		</header>
		<div class="legend">
			${o.map(h=>l`
				<span class="key ${h.colour}">${h.label} <b>${s(m(h))}</b></span>
			`)}
		</div>
		<div class="canvas" ref=${a} role="img" aria-label="${t}, over time"></div>
	</section>`}function Q0(e,t){let{lines:n,log:o,tick:s}=e(),r={stroke:()=>Ns("muted"),font:"11px Inter, sans-serif",ticks:{show:!1}};return{legend:{show:!1},padding:[12,16,0,0],cursor:{y:!1,drag:{x:!1},
sync:{key:"time"},points:{size:6}},scales:{y:o?{distr:3,range:(i,c,f)=>{let d=Math.min(Cs.findLastIndex(h=>h<=(c??.01)),Cs.length-2),m=Cs.find((h,$)=>$>d&&h>=(f??1))??f;return[Cs[Math.max(d,0)],m]}}:{
range:(i,c,f)=>[0,Math.max((f??0)*1.1,4)]}},axes:[{...r,size:26,space:70,grid:{show:!1},values:(i,c,f,d,m)=>c.map(h=>m>=86400||Qs(h)==="00:00"?iu(h):Qs(h))},{...r,size:60,space:28,grid:{stroke:()=>Ns(
"line"),width:1},values:(i,c)=>c.map(f=>f===null?"":s(f)),...o&&{splits:(i,c,f,d)=>Cs.filter(m=>m>=f&&m<=d),filter:(i,c)=>c}}],series:[{},...n.map(i=>({width:1.5,stroke:()=>Ns(i.colour),dash:i.dashed?
[4,4]:void 0,fill:i.filled?()=>`${Ns(i.colour)}1f`:void 0,points:{show:!1,size:3,fill:()=>Ns(i.colour),filter:K0}}))],hooks:{setCursor:[i=>t(i.cursor.idx??null)],draw:[i=>Y0(i,e().marks)]}}}function K0(e,t){
let n=Array.from(e.data[t]??[]);return n.flatMap((o,s)=>o!==null&&(n[s-1]??n[s+1]??null)===null?[s]:[])}function Y0(e,t){let{ctx:n,bbox:o}=e,s=Tt.pxRatio;n.save(),n.strokeStyle=n.fillStyle=Ns("muted"),
n.lineWidth=s,n.font=`${10*s}px Inter, sans-serif`,n.textAlign="center",n.textBaseline="bottom",n.setLineDash([2*s,3*s]);let r=-1/0;for(let{at:a,kind:i}of t){let c=Math.min(Math.round(e.valToPos(a,"x",
!0)),o.left+o.width);if(!(c>=o.left))continue;n.beginPath(),n.moveTo(c,o.top),n.lineTo(c,o.top+o.height),n.stroke();let f=Math.max(c,o.left+14*s);f-r>40*s&&n.fillText(i,r=f,o.top)}n.restore()}var qp=[["hour","Hour"],["day","Day"],["week","Week"]];function Kn(e){return qp.some(([t])=>t===e.range)?e.range:"hour"}function Yn({range:e}){return l`<${An} label="Time range" options=${qp} param="range" value=${e} />`}
function Es(e,t){return B(le("history",{range:e,...t}),e==="hour"?Te*2:Ue)}function Pl(e,t){if(!e)return null;let n=e[t].slice(-1-Math.ceil(60/e.step),-1).filter(o=>o!==null);return n.length?n.reduce(
(o,s)=>o+s)*60/(n.length*e.step):null}var Z0=30;function Di(e,t){return Math.max(Math.min(e.findIndex(n=>n!==null)-1,t-Z0),0)}function Ii({from:e,step:t},n){let o=lt()-(e+(n.length-1)*t),s=n.length-+(o<
30),r=Di(n,s),a=c=>(c??[]).slice(r,s),i=c=>a(c.map((f,d)=>f===null?f:f*60/(d===c.length-1?Math.min(o,t):t)));return{times:a(n).map((c,f)=>e+(r+f)*t),cut:a,perMinute:i}}function Fp(e){let{times:t,cut:n,
perMinute:o}=Ii(e,e.pushed);return{times:t,pushed:o(e.pushed),done:o(e.done),failed:o(e.failed),postponed:o(e.postponed),waiting:n(e.waiting),wait_p50:n(e.wait_p50),wait_p95:n(e.wait_p95),run_p50:n(e.
run_p50),run_p95:n(e.run_p95)}}function As({history:e,backlog:t=!0}){let{data:n}=e,o=Ve(()=>n&&Fp(n),[n]);if(!n||!o)return l`<div class="plots absent"><${ne} of=${e} /></div>`;if(!n.tracked)return l`<${L}>
			<${se} title="No history">
				Nothing has happened here lately, or it is not among the 200 busiest, which have a history of their own.
			<//>
		<//>`;let s={times:o.times,marks:n.marks,format:nt,tick:jn},r=[{label:"Pushed",colour:"faint",values:o.pushed},{label:"Completed",colour:"accent",values:o.done,filled:!0},{label:"Failed",colour:"bad",
values:o.failed},...o.postponed.some(Boolean)?[{label:"Postponed",colour:"warn",values:o.postponed}]:[]],a=[{label:"Ready",colour:"accent",values:o.waiting,filled:!0}];return l`<div class="plots">
		<${Dn} key=${r.length} ...${s} title="Jobs a minute" lines=${r} />
		${t&&l`<${Dn} ...${s} title="Ready jobs" lines=${a} />`}
	</div>`}function Rs({history:{data:e}}){let t=Ve(()=>e&&Fp(e),[e]);if(!e?.tracked||!t)return null;let n={times:t.times,marks:e.marks,format:ae,tick:ae,log:!0},o=(s,r)=>[{label:"p95",colour:"faint",values:r},
{label:"Median",colour:"accent",values:s}];return l`<div class="plots">
		<${Dn} ...${n} title="Wait time" lines=${o(t.wait_p50,t.wait_p95)} />
		<${Dn} ...${n} title="Run time" lines=${o(t.run_p50,t.run_p95)} />
	</div>`}var Wi=["concurrency","rate","group_concurrency","group_rate"],Dp=e=>e.endsWith("rate");function Ip(e,t){let n=e[t];return n?typeof n=="string"?n:`${M(n)} at a time${t==="group_concurrency"&&n===1?", \
in order":""}`:"no limit"}function Wp({queue:e}){let{limits:t,configured_limits:n,override_until:o}=e,s=Wi.filter(i=>t[i]||n[i]);if(s.length===0&&!o)return null;let r=s.map(i=>[or(i),l`<div class="limit">
		<b>${Ip(t,i)}</b>
		${t[i]!==n[i]&&l`<span class="muted">in place of ${Ip(n,i)}</span>`}
		${e.waits_for===i&&l`<${fe} tone="accent">Reached<//>`}
	</div>`]);return l`<${L} title="Limits" aside="for the whole cluster">
		<${Zt} rows=${r} />
		${o&&l`<footer>
			<span>The override ends <${ie} at=${o} /></span>
			<${Je} verb="End override" act=${async()=>(await $e("DELETE",oe("queues",e.queue,"limits")),{text:`The configured limits of ${e.queue} apply again.`})} style="small" />
		</footer>`}
	<//>`}function Bp({queue:{queue:e,limits:t,configured_limits:n}}){let o=async r=>{let a=Wi.filter(c=>r[c]!=="").map(c=>[c,Dp(c)?r[c].replace(/^0$/,""):Number(r[c])]),i=Number(r.for);return await $e("\
POST",oe("queues",e,"limits"),{for:i,...Object.fromEntries(a)}),`The limits of ${e} are changed for ${Oe(i)}.`},s=Wi.map(r=>l`<${wn} label=${or(r)}>
		<input name=${r} autocomplete="off" placeholder=${n[r]||"no limit"}
			...${Dp(r)?{}:{type:"number",min:0}}
			defaultValue=${t[r]===n[r]?"":String(t[r]||0)} />
	<//>`);return l`<${qn} label="Limit…" of=${e} title="Override the limits of ${e}" verb="Override"
			act=${o}>
		<p>
			An empty field stays as configured, and 0 lifts a limit.
			Write a rate as <code>10/s</code>, <code>5/10s</code> or <code>100/m burst 20</code>.
		</p>
		<div class="fields">${s}</div>
		<${Fo} />
	<//>`}function Hp({queue:e}){return l`<${qn} label="Pause for…" of=${e} title="Pause ${e} for a time" verb="Pause" act=${async n=>(await $e("POST",oe("queues",e,"pause"),{for:Number(n.for)}),`Pause\
d ${e} for ${Oe(Number(n.for))}.`)}>
		<p>What runs now will finish. The queue resumes by itself.</p>
		<${Fo} />
	<//>`}function jp({queue:{paused:e,paused_until:t,held_until:n}}){if(e&&!t)return null;let o=t&&n&&Date.parse(n)>Date.parse(t)?n:t??n;return o&&l`<span class="muted">resumes <${ie} at=${o} /></span>`}var Bi=({queue:e,paused_names:t})=>t.map(n=>({...n,queue:e}));function hr({overview:{queues:e},name:t}){let n=e.paused_names.filter(o=>!t||o.name===t);return l`<${Cl} pauses=${n} more=${e.paused_names_total-
e.paused_names.length} />`}function Cl({pauses:e,more:t=0}){if(e.length+t===0)return null;let n=[{title:"Job class",cell:({name:s,queue:r,until:a})=>l`<div class="with-badge">
					<a class="row" href=${E("name",{name:s})} title=${s}><${ot} name=${s} /></a>
				</div>
				<p class="remark muted">
					in <a href=${E("queue",{name:r})}>${r}</a>,${" "}
					${a?l`resumes <${ie} at=${a} />`:"until it is resumed"}
				</p>`},{title:"Waiting",style:"number w6",cell:({name:s,queue:r,jobs:a})=>l`<${bn} n=${a} label="paused in ${r}"
				href=${E("jobs",{queue:r,name:s,state:"delayed"})} />`},We()&&{title:"Actions",style:"buttons w7",cell:s=>l`<${X0} ...${s} />`}],o=t>0&&l`<a href=${E("queues")}>${M(t)} more, with their queues</a>`;
return l`<${L} title="Paused classes" aside=${o}>
		<${_e} label="Paused classes" columns=${n} rows=${e}
			id=${s=>JSON.stringify([s.queue,s.name])} />
	<//>`}function X0({name:e,queue:t}){return l`<${Je} verb="Resume" of="${e} in ${t}" act=${async()=>(await $e("POST",oe("queues",t,"resume"),{name:e}),{text:`Resumed ${e} in ${t}.`})} style="small" />`}
function Hi({name:e,style:t}){return l`<${qn} label="Pause…" of=${e} style=${t} verb="Pause" act=${async({queue:o,for:s})=>{let r=Number(s);return await $e("POST",oe("queues",o,"pause"),{name:e,for:r}),
`Paused ${e} in ${o}${r?` for ${Oe(r)}`:""}.`}}
			title=${l`Pause <bdi>${e}</bdi>`}>
		<p>What runs now will finish. Its other jobs in this queue wait, and spend no attempt. Other classes go on.</p>
		<${e_} name=${e} />
		<${Fo} endless />
	<//>`}function e_({name:e}){let t=ue(""),n=B(t.current?"":le("jobs",{name:e,order:"newest",limit:1}),Ue);t.current||=n.data?.jobs[0]?.queue??"";let o=B("queues?order=load&limit=100",Ue);return l`<${wn} label="Queue">
			<input name="queue" list="fullest" required autocomplete="off" defaultValue=${t.current} />
		<//>
		<datalist id="fullest">${o.data?.queues.map(s=>l`<option value=${s.queue}></option>`)}</datalist>`}var t_=10;function Nl({pending:e,delayed:t,reserved:n,failed:o,completed:s}){return{ready:e,delayed:t,reserved:n,failed:o,completed:s}}function zp({params:e,overview:t}){let n=[["load","Fullest"],["wa\
it","Oldest wait"],["name","A to Z"]],o=n.some(([f])=>f===e.order)?e.order:"load",s=Ct(e),r=B(le("queues",{match:e.match,order:o,limit:it,offset:s||""}),ge),a=B("history/queues?range=hour",Ue),{data:i}=r,
c=e.match?l`<${se} title="No queue has such a name">Try a shorter part of it.<//>`:l`<${ji} />`;return l`<${be} title="Queues">
			<${St} label="Find a queue" value=${e.match} />
			<${An} label="Order" param="order" value=${o} options=${n} />
		<//>
		<${Cl} pauses=${i?.queues.flatMap(Bi)??[]} />
		<${L}>
			${!i&&l`<${ne} of=${r} />`}
			${i?.total===0&&c}
			${!!i?.total&&l`
				<${zi} queues=${i.queues} unserved=${t.unserved} hour=${a.data}
					byWait=${o==="wait"} />
				<${Nt} from=${s} total=${i.total} />
			`}
		<//>`}function ji(){return l`<${se} title="No queues yet">
		Add a <code>[[worker]]</code> with its queues to pogod.toml, or a <code>[queue.NAME]</code> for remote workers.
		Then push a job.
	<//>`}function El({queue:e,unserved:t}){if(e.paused)return l`<${fe} tone="warn">Paused<//>`;if(t.includes(e.queue))return l`<${fe} tone="bad">No worker<//>`;if(e.held_until)return l`<${fe} tone="warn">Held<//>`;
let{waits_for:n,paused_names:{length:o}}=e;return!n&&o>0?l`<${fe} tone="warn">${W(o,"class","classes")} paused<//>`:n&&l`<span class="badge accent" title="Its jobs wait for ${bs(n)}">
		${tl(n)}
	</span>`}var Vp=e=>e.paused||!!e.held_until;function zi({queues:e,unserved:t,hour:n,brief:o,byWait:s}){let r=new Map(n?.rows.map(m=>[m.queue,m])),a=ri(),i=m=>{let h=a(m);return!h||!m.waiting_since||lt()-
N(m.waiting_since)<t_?null:l`<p class="remark muted">Backlog ${li(h)}</p>`},c=(m,h,$)=>({title:m,style:`number w6 ${$}`,cell:w=>l`<${bn} n=${Nl(w)[h]} href=${E("jobs",{queue:w.queue,state:h})}
			label="${m.toLowerCase()} in ${w.queue}" tone=${h==="failed"?"bad":void 0} />`}),f=m=>{let h=r.get(m.queue);return h&&n?.seconds?nt(h.done*60/n.seconds):de},d=[{title:"Queue",cell:m=>l`<div class="with-badge">
				<a class="row" href=${E("queue",{name:m.queue})}>${m.queue}</a>
				<${El} queue=${m} unserved=${t} />
			</div>${i(m)}`},c("Ready","ready",""),!o&&c("Delayed","delayed","medium"),!o&&c(xt.reserved,"reserved","medium"),c("Failed","failed",s?"small":""),{title:"Oldest wait",style:`number w7 ${s?"":"smal\
l"}`,cell:m=>m.waiting_since?at(m.waiting_since):l`<span class="faint">${de}</span>`},!o&&{title:"Completed/min",style:"number w8 large",cell:f},!o&&{title:"Run p95",style:"number w7 large",cell:m=>ae(
r.get(m.queue)?.run_p95??null)},!o&&We()&&{title:"Actions",style:"buttons w7 medium",cell:m=>l`<${Ys} kind="queues" name=${m.queue} paused=${Vp(m)} style="small" />`}];return l`<${_e} label="Queues" columns=${d} rows=${e}
		id=${m=>m.queue} />`}function Up({params:e,overview:t}){let{name:n=""}=e,o=B(oe("queues",n),ge),s=Kn(e),r=Es(s,{queue:n}),a=uo({queue:n}),{data:i}=o,c=i&&l`
		<${El} queue=${i} unserved=${t.unserved} /><${jp} queue=${i} />
	`,f=l`<${be} title=${n} above=${["Queues",E("queues")]} badge=${c}>
		${i&&l`
			<${Ys} kind="queues" name=${n} paused=${Vp(i)} />
			<${Hp} queue=${n} /><${Bp} queue=${i} />
			<${Yn} range=${s} />
		`}
	<//>`;if(!i)return l`${f}<${ne} of=${o} />`;let d=$=>({value:M(Nl(i)[$]),href:E("jobs",{queue:n,state:$})}),m=i.waits_for?/pause|hold/.test(i.waits_for)?"a resume":"a limit":"a process",h=i.paused_names.
reduce(($,w)=>$+w.jobs,0);return l`${f}
		<div class="figures">
			<${Ne} label="Ready" ...${d("ready")} note="wait for ${m}" />
			<${Ne} label="Oldest wait" value=${i.waiting_since?at(i.waiting_since):de}
				note="of those" />
			<${Ne} label="Delayed" ...${d("delayed")}
				note=${h?`${M(h)} of them paused`:"are not due yet"} />
			<${Ne} label=${xt.reserved} ...${d("reserved")} note="on workers" />
			<${Ne} label="Failed" ...${d("failed")} note="wait for you"
				tone=${i.failed?"bad":void 0} />
			<${Ne} label="Completed" ...${d("completed")} note="are kept" />
		</div>
		${o.problem?.status!==404&&l`<${n_} queue=${i} />`}
		${i.replaced>0&&l`<p class="reach muted">
			${W(i.replaced,"push has","pushes have")} replaced the payload of a waiting job.
		</p>`}
		<${Cl} pauses=${Bi(i)} />
		<div class="restraints"><${Wp} queue=${i} /><${id} queue=${i} /></div>
		<${As} history=${r} />
		<${Rs} history=${r} />
		<${fo} polled=${a} filter=${{queue:n}} />`}function n_({queue:e}){let t=ri(e.queue)(e);return l`<${U} tone=${t?.outlook==="grows"?"warn":"calm"}>
		The backlog ${t?li(t):e.pending?"has no forecast yet":"is clear"}.
	<//>`}var Al=e=>({of:e,jobs:[],scanned:0,total:0,cursor:"",requests:0,searching:!0});function Jp(e,t){let n=le("jobs",e),[o,s]=j(Al(n)),r=ue(o),a=ue(new AbortController),i=d=>s(r.current=d);async function c(d,m){
a.current.abort();let{signal:h}=a.current=new AbortController;for(let $=d;$.searching;){try{let w=Math.min(m-$.jobs.length,4*it),y=await Nn(le("jobs",{...e,limit:w,cursor:$.cursor??""}),h),k=new Set($.
jobs.map(x=>x.id)),O=[...$.jobs,...y.jobs.filter(x=>!k.has(x.id))];$={of:n,jobs:O,scanned:$.scanned+y.scanned,total:y.total,reach:y.reach,leftOutNotices:$.leftOutNotices||!!y.dead_letters_left_out,cursor:y.
next_cursor,requests:$.requests+1,searching:y.next_cursor!==null&&O.length<m}}catch(w){$={...r.current,searching:!1,problem:rt(w)}}if(h.aborted)return;i($)}}xe(()=>{i(Al(n));let d=Ma(async(m,h)=>{let{
jobs:$,requests:w,searching:y,cursor:k,problem:O}=r.current,x=w<=1&&!y&&(k===null||$.length>=it||!!O),C=Math.max($.length,Ks().rows??0,it),S=us(t.current)||!!t.current?.querySelector(":checked");(h||x&&
!S)&&await c(Al(n),C)},ge*1.5);return()=>{d(),a.current.abort()}},[n]);let f=o.of===n?o:Al(n);return Pa(f.searching&&f.requests===0),{...f,more(){i({...f,searching:!0,problem:void 0}),Wr({rows:f.jobs.
length+it}),c(r.current,f.jobs.length+it)},stop(){a.current.abort(),i({...r.current,searching:!1})}}}function Gp({reach:e}){if(!e)return null;let t=e.queues.flatMap(({queue:r,since:a})=>a?[`${at(a)} i\
n ${r}`]:[]),n=e.queues.filter(({since:r})=>!r).map(({queue:r})=>r),o=e.total-e.queues.length,s=[e.total===0&&"Completed jobs are found only while they are kept.",n.length>0&&`Completed jobs are not k\
ept in ${n.join(", ")}.`,t.length>0&&`Completed jobs reach back ${t.join(", ")}. Older ones may be gone.`,o>0&&`${W(o,"more queue has","more queues have")} dropped some.`];return l`<p class="reach muted">${s.
filter(Boolean).join(" ")}</p>`}var Rl=["failed","ready","delayed"],Vi=({id:e,state:t,attempts:n})=>`${e} ${t} ${n}`;function Kp({of:e,jobs:t,searching:n}){let[o,s]=j(new Set),r=t.filter(c=>Rl.includes(c.state)),a=r.filter(c=>o.has(
Vi(c))),i=c=>s(new Set(c.map(Vi)));return xe(()=>i([]),[e]),xe(()=>{!n&&a.length<o.size&&i(a)}),{offered:r,chosen:a,has:c=>o.has(Vi(c)),choose:i}}function Yp({offered:e,chosen:t,has:n,choose:o}){let s=t.
length>0&&t.length===e.length;return{title:l`<label>
			<span class="unseen">Select all jobs on this page</span>
			<input type="checkbox" checked=${s} indeterminate=${t.length>0&&!s}
				disabled=${e.length===0} onChange=${()=>o(s?[]:e)} />
		</label>`,style:"tick",cell:r=>Rl.includes(r.state)&&l`<label>
			<input type="checkbox" aria-label="Select job ${r.id}" checked=${n(r)}
				onChange=${()=>o(n(r)?t.filter(a=>a!==r):[...t,r])} />
		</label>`}}var o_={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",skipped:"Another job has its unique key, or it has changed meanwhile."},s_={path:"jobs/delete",verb:"Delete",doing:"\
Deleting",done:"Deleted",skipped:"It has changed meanwhile.",warning:"This cannot be undone. The unfinished children of a ready or delayed job are cancelled."};function Zp({selection:{chosen:e,choose:t}}){
if(e.length===0)return null;let n=e.filter(s=>s.state==="failed"),o=(s,r)=>Vn(a=>l`
		<${i_} deed=${s} jobs=${r} onEnd=${t} close=${a} />
	`);return l`<div class="selection" role="group" aria-label="Selected jobs">
		<b role="status">${M(e.length)} selected</b>
		<button class="link" onClick=${()=>t([])}>Clear</button>
		<div class="actions">
			${n.length>0&&l`<button class="primary" onClick=${()=>o(o_,n)}>
				Retry ${n.length<e.length?`${M(n.length)} failed`:W(n.length,"job")}
			</button>`}
			<button onClick=${()=>o(s_,e)}>Delete…</button>
		</div>
	</div>`}var r_=[0,401,403,502,503,504];async function l_(e,{queue:t,id:n,state:o}){try{let s=await $e("POST",e.path,{queue:t,id:n,state:o});return s.count>0?{why:""}:{why:s.skipped?e.skipped:`It is n\
o longer among the ${o} jobs.`}}catch(s){let{message:r,status:a}=rt(s);return{why:Me(r),givesUp:r_.includes(a)}}}var a_=e=>e.toSorted((t,n)=>t.id.localeCompare(n.id,"en",{numeric:!0}));function i_({deed:e,
jobs:t,onEnd:n,close:o}){let[s,r]=j(e.warning?"asking":"acting"),[{done:a,misses:i},c]=j({done:0,misses:[]}),f=ue({halted:!1,closed:!1}).current,d=ue(null);async function m(){let y={done:a,misses:i},k=a_(
t);for(let x of k){if(f.halted||f.closed)break;let{why:C,givesUp:S}=await l_(e,x);if(y=C?{...y,misses:[...y.misses,{job:x,why:C}]}:{...y,done:y.done+1},c(y),S)break}n(f.closed?[]:k.slice(y.done+y.misses.
length)),lo();let O=y.done===t.length;if(!O&&!f.closed)return r("ended");f.closed||o(),io({text:`${e.done} ${Qp(y.done,t.length)}.`,bad:!O})}xe(()=>()=>{f.closed=!0},[]),xe(()=>{s==="acting"&&(d.current?.
focus(),m())},[s]);let h=W(t.length,"job"),$=t.length-a-i.length,w={asking:`${e.verb} ${h}?`,acting:`${e.doing} ${h}\u2026`,ended:`${e.done} ${Qp(a,t.length)}`}[s];return l`<h2 id="question" aria-live="polite">${w}</h2>
		${s==="asking"&&l`<p>${e.warning}</p>`}
		${s==="acting"&&l`<progress aria-label=${e.done} value=${1-$/t.length}></progress>`}
		${i.length>0&&l`<${c_} misses=${i} />`}
		${s==="ended"&&$>0&&l`<p>It ended before the other ${W($,"job")}.</p>`}
		<div class="actions">
			<button ref=${d} onClick=${s==="acting"?()=>f.halted=!0:o}>
				${{asking:"Cancel",acting:"Stop here",ended:"Close"}[s]}
			</button>
			${s==="asking"&&l`
				<button class="danger" onClick=${()=>r("acting")}>${e.verb} ${h}</button>
			`}
		</div>`}var Qp=(e,t)=>e===t?W(t,"job"):`${M(e)} of ${W(t,"job")}`;function c_({misses:e}){return l`<ul class="misses" aria-label="Jobs that were left">
		${e.map(({job:t,why:n})=>l`<li>
			<a href=${Be(t)}>${t.name&&l`<${ot} name=${t.name} /> `}${t.id}</a>
			<p class="muted">${n}</p>
		</li>`)}
	</ul>`}var u_={q:"Anywhere",id:"Id",name_contains:"Class",name:"Whole class",tag:"Tag",group:"Group",text:"Payload",error:"Error"};function em({params:e,overview:t}){let{queue:n,state:o,reason:s,group:r}=e,a=Object.
keys(e).filter(S=>S!=="queue"&&S!=="state"),i=rd(e),{data:c}=B(n?oe("queues",n):"",ge),f=n?c?.queue===n&&Nl(c):t.jobs,d=o==="failed"&&!s&&ni(e),m=ni(e)?{...i,state:""}:{queue:n,reason:s},h=uo(d||s?m:void 0),
$=ue(null),w=Jp({...i,order:o?"":"newest"},$),y=En(h.data?.reasons.find(({key:S})=>S===s)?.label??""),k=ul(e,y).filter(({key:S})=>S!=="state"),O=n&&c&&l`<${El} queue=${c} unserved=${t.unserved} />`,x=a.
length===0&&f,C=w.jobs.some(S=>S.waits_for==="group_hold");return l`<${be} title="Jobs" above=${n&&[n,E("queue",{name:n})]} badge=${O}>
			${n&&r&&l`<${si} queue=${n} group=${r} held=${C} />`}
			<${ld} filter=${i} reason=${y} />
		<//>
		<${f_} queue=${n} />
		<${nd} filter=${e} reloadedAt=${t.reloaded_at}
			hasRemote=${t.remote_workers.total>0} />
		${k.length>0&&l`<div class="chips">
			${k.map(({key:S,label:V,value:q})=>l`<a class="chip" href=${ye({[S]:""})} title=${q}>
				<span class="unseen">Remove the filter </span>
				<span class="muted">${V}</span>
				<bdi>${q}</bdi>
				<${zt} name="close" />
			</a>`)}
		</div>`}
		<nav class="tabs" aria-label="States">
			<a href=${ye({state:"",reason:""})} aria-current=${!o}>
				All <span>${x&&M(Object.values(x).reduce((S,V)=>S+V))}</span>
			</a>
			${Object.entries(xt).map(([S,V])=>l`
				<a aria-current=${S===o} href=${ye({state:S,reason:S==="failed"?s:""})}>
					${V} <span>${x&&M(x[S])}</span>
				</a>
			`)}
		</nav>
		${d&&(h.data?.reasons.length??0)>1&&l`
			<${fo} polled=${h} filter=${e} most=${4} />
		`}
		<div ref=${$}><${p_} results=${w} state=${o} narrowed=${a.length>0} /></div>
		${w.leftOutNotices&&w.jobs.length>0&&l`<p class="reach muted"><${tm} /></p>`}
		<${Gp} reach=${w.reach} />`}function tm(){return l`The totals include the notices with which pogod reports failed jobs, but this list does not.${" "}
		<a href=${ye({dead_letter:"1"})}>Show the failure notices</a>`}function f_({queue:e=""}){let[t,n]=j(e),[o,s]=j(!1);It(()=>n(e),[e]);let r=B(o?le("queues",{match:t.trim(),order:"load",limit:20}):"",Ue);
function a(i){i.preventDefault();let{field:c,words:f}=i.target;ao(ye({queue:t.trim(),...f.value.trim()&&{[c.value]:f.value.trim()}})),f.value=""}return l`<form class="search" role="search" onSubmit=${a}>
		<input type="search" name="words" aria-label="Search jobs"
			placeholder="Id, class, tag, error, or order: 1234" />
		<select name="field" aria-label="Where to search">
			${Object.entries(u_).map(([i,c])=>l`<option value=${i}>${c}</option>`)}
		</select>
		<input list="queues" aria-label="Queue" placeholder="All queues" autocomplete="off" value=${t}
			onInput=${i=>n(i.currentTarget.value)}
			onFocus=${()=>s(!0)} onBlur=${()=>s(!1)} />
		<datalist id="queues">${r.data?.queues.map(i=>l`<option value=${i.queue}></option>`)}</datalist>
		<button>Search</button>
	</form>`}var d_=new Map([["ready","Pushed"],["delayed","Due"],["reserved","Started"],["failed","Failed"],["completed","Ended"]]);function p_({results:e,state:t="",narrowed:n}){let{jobs:o,searching:s,
cursor:r,scanned:a,total:i,requests:c,problem:f}=e,d=Zr(o.some(k=>k.state==="reserved"&&k.progress)),m=Kp(e),h=[We()&&(!t||Rl.includes(t))&&Yp(m),{title:"Job",cell:k=>l`<${h_} job=${k} withState=${!t} latest=${d(
k)} />`},{title:"Queue",style:"w9 medium",cell:k=>l`<a class="quiet" href=${ye({queue:k.queue})}>${k.queue}</a>`},{title:"Attempts",style:"number w6 large muted",cell:k=>l`<span title=${Gr(k)}>${Ju(k)}</span>`},
{title:"Run time",style:"number w7 medium",cell:k=>l`<${Xp} job=${k} />`},{title:d_.get(t)??"When",style:"number w7 muted",cell:k=>l`
				${t&&tr(k)?"no time-out":l`<${ie} at=${m_(k,t)} />`}
				<${Xp} job=${k} below />
			`},We()&&t!=="completed"&&{title:"Actions",style:"buttons w9 small",cell:k=>l`<${al} job=${k} inRow />`}],$=c>0&&r!==null,w=n||e.leftOutNotices&&o.length<it,y=n?`${W(o.length,"job")} found in ${M(a)}\
 of ${M(Math.max(i,a))}`:`${M(o.length)} of ${M(i)}`;return l`<${L}>
		${f&&(rt(f).status===404?l`<${se} title="No queue has this name">
				Look in <a href=${ye({queue:""})}>all queues</a>, or see <a href=${E("queues")}>their names</a>.
			<//>`:l`<${U} tone="bad">${Me(f.message)}<//>`)}
		${w&&$&&l`<div class="searching" role="status">
			<span>${s?"Searching\u2026 ":""}${y}</span>
			<progress aria-label="Searched" value=${Math.min(a/(i||1),1)}></progress>
			<button class="small" onClick=${s?e.stop:e.more}>
				${s?"Stop":"Search on"}
			</button>
		</div>`}
		${o.length>0&&l`
			<${_e} label="Jobs" columns=${h} rows=${o} id=${k=>k.id} />
			<${Zp} selection=${m} />
			<footer>
				<span>${$?y:W(o.length,"job")}</span>
				${$&&l`
					<button aria-disabled=${s} onClick=${()=>s||e.more()}>Show more</button>
				`}
			</footer>
		`}
		${c===0&&!f&&l`<div class="loading"></div>`}
		${o.length===0&&r===null&&(e.leftOutNotices?l`<${se} title="Only failure notices"><${tm} /><//>`:l`<${b_} state=${t} narrowed=${n} />`)}
	<//>`}function m_(e,t){return t&&rl(e)?null:e.ended_at??e.reserved_at??(t?e.due_at:e.ready_at)??e.pushed_at}function Xp({job:e,below:t}){let n=Ve(lt,[e]),o=e.state==="reserved"&&e.reserved_at,s=o?[N(
o),n]:e.last_attempt&&$_(e.last_attempt);if(!s)return!t&&l`<span class="faint">${de}</span>`;let r=ae(s[1]-s[0]);if(!o&&e.step_count>0){let i="Its page has the time of each step";return t?l`<p class="ran" title=${i}>last run<br />${r}</p>`:
l`<span title=${i}>${r}</span><p class="muted">last run</p>`}let a=o?"So far":"Of its last attempt";return t?l`<p class="ran" title=${a}>${o?"for":"ran"} ${r}</p>`:l`<span title=${a}>${r}</span>`}var $_=e=>[
N(e.started_at),N(e.ended_at)];function h_({job:e,withState:t,latest:n}){let o=Ve(()=>Ef(e.payload,e.tags),[e.payload,e.id]),s=e.waits_for&&e.waits_for!=="pause"&&l`<${af} job=${e} />`,r=Ve(()=>({progress:e.
progress}),[e]);r.progress=n??r.progress;let a=e.state==="delayed";return l`<div class="with-badge wraps">
			<a class="row" href=${Be(e)}>${e.name?l`<${ot} name=${e.name} />`:e.id}</a>
			${(t||a||e.stopping||e.stopped)&&l`<${ll} job=${e} />`}
			${e.original_id!==e.id&&l`<${fe}>Retried<//>`}
		</div>
		${e.dead_letter&&l`<p class="muted">pogod's notice of a failed job</p>`}
		${o&&l`<p class="arguments">${o}</p>`}
		${e.progress&&e.state!=="completed"&&l`
			<${Rn} of=${r.progress} running=${e.state==="reserved"} />
		`}
		${e.awaits&&l`<p class="muted"><${ar} awaits=${e.awaits} /></p>`}
		${a&&t&&e.due_at&&!tr(e)&&l`<p class="muted">
			${e.awaits&&e.awaits.kind!=="sleep"?"Times out":"Due"} <${ie} at=${e.due_at} />
		</p>`}
		${e.children&&l`<${Ua} of=${e.children} />`}
		${e.parent&&l`<p class="muted"><${sl} parent=${e.parent} /></p>`}
		${(e.group||s)&&l`<p class="grouped muted">
			${e.group&&l`<a class="tag" href=${ye({queue:e.queue,group:e.group})} title=${e.group}>
				<span class="muted">Group </span><bdi>${e.group}</bdi>
			</a>`}
			<span>${s}</span>
		</p>`}
		${e.reason&&e.state!=="completed"&&l`
			<p class="reason ${e.state==="failed"?"bad":"muted"}">${cs(e.reason)}</p>
		`}`}var g_=new Map([["ready",["No job is ready","Each job has found a free process."]],["delayed",["No job is delayed","Jobs show here while they wait for their time, a signal, other jobs or a resum\
e."]],["reserved",["No job is running","A job shows here while a worker runs it."]],["failed",["No failed jobs","A job that has used up its attempts is kept here, until you retry or delete it."]],["co\
mpleted",["No completed jobs","A queue's max_completed and retain_completed say how many it keeps."]]]);function b_({state:e,narrowed:t}){if(t)return l`<${se} title="No job matches">
			${e?l`Remove a filter, or <a href=${ye({state:"",reason:""})}>look in all states</a>.`:"Remove a filter."}
		<//>`;let[n,o]=g_.get(e)??["No jobs yet","Push one with pogo_queue_push(), or with pogod queue push."];return l`<${se} title=${n}>${o}<//>`}function sm({params:{prefix:e,from:t}}){return l`<${be} title="Locks"><${St} label="Name begins with" param="prefix" value=${e} /><//>
		<${__} />
		<${w_} prefix=${e} from=${t} />`}var nm=.9;function __(){let{data:e}=B("kv",ge);if(!e)return l`<div class="figures absent"></div>`;let{locks:t,values:n,capacity:o,waiters:s,totals:r}=e,a=Object.entries(
{locks:t,values:n}).map(([c,f])=>({name:c,share:Math.max(f.keys/o.keys,f.bytes/o.bytes),note:`${Yt(f.bytes)} of ${Yt(o.bytes)}`})),i=`of at most ${jn(o.keys)}`;return l`${a.map(({name:c,share:f})=>f>=
nm&&l`<${U} tone="warn">
			<b>The space for ${c} is ${Co(f)} full.</b> When it is full, new ones are refused.
		<//>`)}
		<div class="figures">
			<${Ne} label="Locks held" value=${M(t.keys)} note=${i} />
			<${Ne} label="Waiting for a lock" value=${M(s)} note="calls on this node" />
			<${Ne} label="Locks taken" value=${M(r.acquired)}
				note="so far; ${jn(r.forced)} freed by force" />
			<${Ne} label="Values" value=${M(n.keys)} note=${i} />
			${a.map(({name:c,share:f,note:d})=>l`<${Ne} label="Space used by ${c}"
				value=${Co(f)} note=${d} tone=${f>=nm?"warn":void 0} />`)}
		</div>`}function w_({prefix:e,from:t}){let n=B(le("locks",{prefix:e,cursor:t,limit:it}),ge),o=ds();if(!n.data)return l`<${L}><${ne} of=${n} /><//>`;let{locks:s,cursor:r,now:a}=n.data,i=[{title:"Lock",
style:"lock",cell:({name:c})=>l`<${k_} name=${c} />`},{title:"Holder",style:"holder",cell:({name:c,origin:f,node:d,owner:m,holder:h})=>l`<${x_} origin=${f} />
				<p class="muted" title="Owner ${m}">on <bdi>${o(d)}</bdi>, owner <bdi>${m}</bdi></p>
				<${S_} state=${h} name=${c} />`},Ui("Held for","w7",({since:c})=>l`
			<time datetime=${c} title="Since ${Se(N(c))}">${at(c)}</time>
		`),Ui("Expires","w9",c=>l`<${T_} lock=${c} at=${a} />`),Ui("Fencing no.","w8 muted",({fence:c})=>l`<span title=${c}>${c}</span>`),We()&&{title:"Actions",style:"buttons w6",cell:c=>l`<${O_} lock=${c} />`}];
return l`<div class="locks"><${L}>
		${s.length===0?l`<${y_} prefix=${e} paged=${!!(t||r)} />`:l`<${_e} label="Locks" columns=${i} rows=${s}
				id=${c=>c.name} />`}
		${(t||r)&&l`<footer>
			<span>In the order of their names</span>
			<div class="actions">
				${t&&l`<a class="button" href=${ye({from:""})}>First</a>`}
				${r&&l`<a class="button" href=${ye({from:r})}>Next</a>`}
			</div>
		</footer>`}
	<//></div>`}function Ui(e,t,n){return{title:e,style:`number ${t}`,cell:o=>l`<p class="repeated">${e}</p>${n(o)}`}}function y_({prefix:e,paged:t}){return t?l`<${se} title="No lock on this page">They were released, or have expired.<//>`:
e?l`<${se} title="No lock name begins with that">
			Upper and lower case differ, and Laravel's names begin with the prefix of its cache.
			See <a href=${ye({prefix:""})}>all locks</a>.
		<//>`:l`<${se} title="No lock is held">
		Take one with <code>pogo_lock_acquire()</code>, or with <code>Cache::lock()</code> on one of pogod's cache
		stores. It shows here until it is released or expires.
	<//>`}var rm="laravel_unique_job:",v_=[[rm,"Unique job"],["laravel-queue-overlap:","Job without overlapping"],["framework/schedule-","Scheduled task"]];function k_({name:e}){let[t,n]=v_.find(([s])=>e.
includes(s))??[];if(!t)return l`<bdi>${Ll(e)}</bdi>`;let o=e.slice(0,e.indexOf(t)+t.length);return l`<bdi><span class="muted">${Ll(o)}</span>${Ll(e.slice(o.length))}</bdi>
		<a class="tag" href=${ye({prefix:o,from:""})}>${n}</a>`}function Ll(e){return e.match(/[^:/\\]*[:/\\]*/g)?.map(t=>l`${t}<wbr />`)}function x_({origin:e}){if(!e)return l`<span class="muted">Not recorded</span>`;
let{kind:t,name:n,id:o}=e,s=t==="job"?Be(e):t==="schedule"&&E("schedule",{name:n}),r=l`<${ot} name=${n||o} />`;return l`<div title=${n}>
		<span class="muted">${t==="api"?"API":t[0].toUpperCase()+t.slice(1)} </span>
		${s?l`<a href=${s}>${r}</a>`:r}
	</div>`}var om={running:{text:"Still runs",tone:"good",hint:"What took this lock has not ended."},ended:{text:"Has ended",tone:"warn",hint:"It did not release the lock. That may be intended, as for a\
 unique job that waits."},unknown:{text:"Not known if it runs",tone:"calm",hint:"Its node does not answer, or cannot see it: a page of php-fpm, a remote worker, or an HTTP client."}};function S_({state:e="\
unknown",name:t}){let{text:n,tone:o,hint:s}=om[e]??om.unknown,r=e==="ended"&&t.includes(rm);return l`<p class="holder-state" title=${s}><${fe} tone=${r?"calm":o}>${n}<//></p>`}function T_({lock:{expires_in:e,
tied:t},at:n}){let o=N(n)+(e??0),s=o-lt()<1?"now":`in ${Oe(o-lt())}`;return l`${e!==null&&l`<span title=${Se(o)}>${s}</span>`}
		${e===null&&(t?"with its job":"never")}
		${e!==null&&t&&l`<p class="muted">or with its job</p>`}`}function O_({lock:{name:e,owner:t,fence:n,holder:o}}){let s=async()=>{let a=await $e("POST","locks/force-release",{name:e,fence:n});return a.
ok?{text:"Released the lock."}:a.fence?{text:"The lock has changed hands, and was not released. Look at its new holder.",bad:!0}:{text:"The lock was free already."}},r=l`<b><bdi>${Ll(e)}</bdi></b> is held by <bdi>${t}</bdi>.
		${" "}${o==="ended"?"What took it has ended.":"The holder is not stopped, and is not told."}
		${" "}Others can take the lock at once, so the work that it guards may run twice at the same time.`;return l`<${Je} verb="Release" of=${e} style="small" act=${s} ask=${["Release this lock?",r]} />`}var M_=["pushed","done","failed","wait_p50","wait_p95","run_p50","run_p95"],lm=({name:e,queue:t})=>e?{name:e}:{queue:t,unnamed:1},am=e=>B(le("history/names",{range:e}),Te*2),im=(e,t)=>t?nt(e.done*60/t):
de,cm=({done:e,failed:t})=>t?`${nt(Math.round(t*1e3/(e+t))/10)}%`:de;function um(e,t){let n=e?.slower?.find(({name:o,queue:s})=>o===t.name&&s===t.queue);return n?`Slower since the reload: from ${ae(n.
before)} to ${ae(n.after)}`:""}function fm({params:e,overview:t}){let n=Kn(e),o=am(n),s=M_.find(y=>y===e.order)??"done",r=Ct(e),{rows:a=[],other:i=null,seconds:c=0}=o.data??{},f=new Map(a.map(y=>[y,um(
o.data,y)])),d=a.filter(y=>fs(y.name||y.queue,e.match)).sort((y,k)=>(k[s]??-1)-(y[s]??-1)),m=!e.order&&!!o.data?.slower;m&&d.sort((y,k)=>+!f.get(y)-+!f.get(k)),i&&!e.match&&d.push(i);let h=(y,k,O)=>({
title:y,order:k,style:`number w7 ${O}`,cell:x=>ae(x[k])}),$=[{title:"Job class",cell:y=>y===i?l`<span class="muted">All others</span>`:l`<a class="row"
						href=${E("name",{name:y.name,queue:y.name?"":y.queue,range:e.range})}>
					${y.name?l`<${ot} name=${y.name} />`:l`<span class="muted">Unnamed in </span>${y.queue}`}
				</a>
				${f.get(y)&&l`<p class="remark warn">${f.get(y)}</p>`}`},{title:"Completed",order:"done",style:"number w7",cell:y=>M(y.done)},{title:"A minute",style:"number w6 huge",cell:y=>im(y,c)},{title:"Fail\
ed",order:"failed",style:"number w6",cell:y=>y===i?M(y.failed):l`<${bn} n=${y.failed} tone="bad" label="failed"
					href=${E("jobs",{state:"failed",...lm(y)})} />`},{title:"Failure rate",style:"number w7 large muted",cell:cm},h("Median wait","wait_p50","large"),h("Wait p95","wait_p95","medium"),h("Median run",
"run_p50","medium"),h("Run p95","run_p95","small"),We()&&{title:"Actions",style:"buttons w7 large",cell:y=>y.name&&l`<${Hi} name=${y.name} style="small" />`}],w=e.match?"No job has had such a class":`\
No jobs in the last ${n}`;return l`<${be} title="Job classes">
			<${St} label="Find a class" value=${e.match} />
			<${Yn} range=${n} />
		<//>
		<${hr} overview=${t} />
		<${L}>
			${!o.data&&l`<${ne} of=${o} />`}
			${o.data&&d.length===0&&l`<${se} title=${w}>
				Push jobs with the option <code>name</code>, and each kind gets a row here.
				Laravel's jobs are named after their class.
			<//>`}
			${d.length>0&&l`
				<${_e} label="Job classes" columns=${$} order=${m?void 0:s}
					rows=${d.slice(r,r+it)}
					id=${y=>`${y.queue} ${y.name}`} />
				<${Nt} from=${r} total=${d.length} />
			`}
		<//>`}function dm({params:e,overview:t}){let{name:n="",queue:o=""}=e,s=lm(e),r=Kn(e),a=Es(r,s),i=uo(s),{data:c}=am(r),f=c?.rows.find(h=>h.name===n&&(n||h.queue===o)),d=f&&um(c,f),m=["Job classes",E(
"names",{range:e.range})];return l`<${be} title=${n||`Unnamed in ${o}`} above=${m}>
			<a class="button" href=${E("jobs",s)}>Show its jobs</a>
			${n&&l`<${Hi} name=${n} />`}
			<${Yn} range=${r} />
		<//>
		${d&&l`<${U} tone="warn">${d}, in the median.<//>`}
		<div class="figures">
			<${Ne} label="Completed" value=${f?M(f.done):de}
				note="${f&&c?im(f,c.seconds):0} a minute"
				href=${E("jobs",{state:"completed",...s})} />
			<${Ne} label="Failed" value=${f?M(f.failed):de}
				note=${f?.failed?`${cm(f)} of those that ended`:`in the last ${r}`}
				tone=${f?.failed?"bad":void 0} href=${E("jobs",{state:"failed",...s})} />
			<${Ne} label="Median wait" value=${ae(f?.wait_p50??null)} note="half start sooner" />
			<${Ne} label="Wait p95" value=${ae(f?.wait_p95??null)} note="1 in 20 waits longer" />
			<${Ne} label="Median run" value=${ae(f?.run_p50??null)} note="half are quicker" />
			<${Ne} label="Run p95" value=${ae(f?.run_p95??null)} note="1 in 20 runs longer" />
		</div>
		${n&&l`<${hr} overview=${t} name=${n} />`}
		<${As} history=${a} backlog=${!1} />
		<${Rs} history=${a} />
		<${fo} polled=${i} filter=${s} />`}var P_=4,pm={problem:"bad",warning:"warn",hint:"calm"};function mm({overview:e}){let[t,n]=j(!1),o=e.problems,s=o.filter(({level:d})=>d!=="hint"),r=Math.min(Math.max(s.length,2),P_),a=s[0]?pm[s[0].level]:
"good",i=s.length?`${W(s.length,"thing needs","things need")} attention`:"All is well",c=W(e.nodes.total,"node"),f=W(e.queues.total,"queue");return l`<section class="card health" aria-label="Health">
		<header>
			<h2 class=${a}><${zt} name=${a} />${i}</h2>
			<div class="aside">${c} · ${f} · ${E_(e)} · ${N_(e.backup)}</div>
		</header>
		${o.length>0&&l`<ul>${(t?o:o.slice(0,r)).map(C_)}</ul>`}
		${o.length>r&&l`<footer>
			<button class="link" onClick=${()=>n(!t)}>
				${t?"Show fewer":A_(s.length-r,o.length-Math.max(s.length,r))}
			</button>
		</footer>`}
	</section>`}function C_({level:e,since:t,text:n,detail:o,advice:s,view:r}){let a=[o,s,e==="hint"?"":`it began ${zn(t)}`].filter(Boolean).map(Me);return l`<li class=${pm[e]}>
		<p>${r?l`<a href=${`#/${r}`}>${Me(n)}</a>`:l`<b>${Me(n)}</b>`}${" "}
			<span class="muted">${a.join(" ")}</span></p>
	</li>`}function N_(e){return(e?`last backup ${Oe(e.age_seconds)} ago`:"no backup yet").replaceAll(" ","\xA0")}function E_(e){let t=W(e.processes.total,"worker process","worker processes");if(e.remote_workers.
total===0)return t;let n=W(e.remote_workers.total,"remote worker");return e.processes.total>0?`${t} \xB7 ${n}`:n}function A_(e,t){return`Show ${[e>0&&`${e} more`,t>0&&W(t,"hint")].filter(Boolean).join(
", and ")}`}var R_={piled_up:"Rows pile up",unswept:"Nobody sweeps it"};function $m({list:e}){if(!e.total)return null;let{outboxes:t,total:n}=e;return l`<${L} title=${n===1?"Outbox":"Outboxes"} aside="Jobs that wait in a database">
		<ul class="outboxes">${t.map(o=>l`<${L_} key=${o.name} outbox=${o} />`)}</ul>
		${n>t.length&&l`<footer>
			<span>${M(t.length)} of ${M(n)}. <code>pogod outbox ls</code> lists all.</span>
		</footer>`}
	<//>`}function L_({outbox:e}){let{name:t,waiting:n,refused:o,refusal:s,oldest_age:r,swept_ago:a,stale:i,receipts:c,trouble:f}=e,d=[[i?"Were waiting":"Waiting",a===null?de:M(n)],["Refused",a===null?de:
M(o)],["Oldest row",r===null?de:Oe(r)],["Receipts",M(c)]];return l`<li>
		<div>
			<div class="name">
				<bdi>${t}</bdi>
				${f&&l`<${fe} tone="warn">${R_[f]??f}<//>`}
			</div>
			<p class="muted"><${q_} outbox=${e} /></p>
		</div>
		<dl>${d.map(([m,h])=>l`<div><dt>${m}</dt><dd>${h}</dd></div>`)}</dl>
		${s&&l`<p class="refusal"><span class="muted">Refused:</span> <bdi>${s}</bdi></p>`}
	</li>`}function q_({outbox:{swept_ago:e,stale:t,sweeper:n}}){return e===null?l`<b>Never swept</b>`:t?l`<b>Not swept for ${Oe(e)}</b>, last by <bdi>${n}</bdi>`:l`Swept ${Oe(e)} ago by <bdi>${n}</bdi>`}var F_=[["reload","Since reload"],["1h","Hour"],["24h","Day"],["168h","Week"]],D_=["failed","requests","p50","p95"],hm=5;function gm({params:e}){let{since:t="1h",route:n=""}=e,o=B(le("pages",{since:t,
route:n}),["reload","1h"].includes(t)?ge:Ue),{data:s}=o,r=n?["Pages",E("pages",{since:e.since})]:void 0,a=l`<${be} title=${n||"Pages"} above=${r}>
		${!n&&l`<${St} label="Find a route" value=${e.match} />`}
		<${An} label="Time range" options=${F_} param="since" value=${t} />
	<//>`;return s?l`${a}
		${s.missing.map(({node:i,reason:c})=>l`<${U} tone="warn">
			<b>The pages of node ${i} are missing.</b> ${Me(c)}
		<//>`)}
		<${vm} sums=${s.total} label="Requests" note="since ${Se(N(s.since))}" />
		<${I_} pages=${s} params=${e} />
		${s.errors.length>0&&l`<${W_} errors=${s.errors.filter(i=>wm(i,e))} />`}
		<${H_} range=${B_(s.since)} route=${n} />
		${s.nodes.length+s.missing.length>1&&l`<${j_} nodes=${s.nodes} />`}`:l`${a}<${ne} of=${o} />`}function bm({pages:e}){if(e.requests===0&&e.failed_since_reload===0)return null;let t=e.missing.length>0?
`${W(e.missing.length,"node is","nodes are")} missing`:`in the last ${e.seconds/60} minutes`;return l`<${vm} sums=${e} label="Pages" note=${t} href=${E("pages")} />`}var _m=({method:e,route:t})=>`${e}\
 ${t}`,wm=(e,t)=>fs(_m(e),t.match),ym=({failed:e,requests:t})=>e?Co(e/t):de;function vm({sums:e,label:t,note:n,href:o}){return l`<div class="figures four">
		<${Ne} label=${t} value=${M(e.requests)} note=${n} href=${o} />
		<${Ne} label="Failed pages" value=${M(e.failed)} tone=${e.failed?"bad":void 0}
			note=${e.failed?`${ym(e)} of them`:"no 5xx"} href=${o} />
		<${Ne} label="Median page time" value=${ae(e.p50)} note="half are quicker" href=${o} />
		<${Ne} label="Page time p95" value=${ae(e.p95)} note="1 in 20 takes longer" href=${o} />
	</div>`}var km=[{title:"Requests",order:"requests",style:"number w6 small",cell:e=>M(e.requests)},{title:"Failed",order:"failed",style:"number w6",cell:({failed:e})=>e?l`<b class="bad">${M(e)}</b>`:l`<span class="faint">0</span>`},
{title:"Failure rate",style:"number w7 medium muted",cell:ym},{title:"Median",order:"p50",style:"number w6 medium",cell:e=>ae(e.p50)},{title:"p95",order:"p95",style:"number w6",cell:e=>ae(e.p95)}];function xm({
route:e}){return l`<a class="row route" href=${ye({route:e.route,match:"",from:""})}>
		<span class="muted">${e.method}</span> <bdi>${e.route}</bdi>
	</a>`}function I_({pages:{routes:e,other:t},params:n}){let o=D_.find(i=>i===n.order)??"failed",s=Ct(n),r=e.filter(i=>wm(i,n)).sort((i,c)=>(c[o]??-1)-(i[o]??-1));t&&!n.match&&r.push({...t,method:"",route:"",
guessed:!1});let a=[{title:"Route",cell:i=>i.route?l`<${xm} route=${i} />`:l`<span class="muted">All others</span>`},...km];return l`<${L}>
		${r.length===0&&l`<${se} title=${n.match?"No such route":"No pages in this time"}>
			Each request that PHP answers is counted here. Static files and WebSockets are not.
		<//>`}
		${r.length>0&&l`
			<${_e} label="Routes" columns=${a} order=${o} rows=${r.slice(s,s+it)}
				id=${i=>`${i.guessed} ${_m(i)}`} />
			<${Nt} from=${s} total=${r.length} />
		`}
		${r.some(i=>i.guessed)&&l`<footer>
			<p>Some routes are guessed from paths. A page names its own with <code>pogo_page_route()</code>.</p>
		</footer>`}
	<//>`}function W_({errors:e}){let[t,n]=j(!1),o=ue(null),s=ue(e);if(us(o.current)||(s.current=e),e.length===0)return null;let r=e.length>hm&&l`<button class="link" onClick=${()=>n(!t)}>
		${t?"Show fewer":`Show all ${M(e.length)}`}
	</button>`;return l`<${L} title="Latest errors" aside=${r}>
		<ul class="page-errors" ref=${o}>
			${(t?s.current:s.current.slice(0,hm)).map(a=>l`<li>
				<div>
					<${fe} tone="bad">${a.status}${a.status<500&&", cut off"}<//>
					<${xm} route=${a} />
					<span class="muted"><${ie} at=${a.at} /> on <bdi>${a.node}</bdi></span>
				</div>
				<p class=${a.message?"":"muted"}>${a.message||"The page gave no reason."}</p>
			</li>`)}
		</ul>
	<//>`}function B_(e){let t=(lt()-N(e))/3600;return t>24.5?"week":t>1.05?"day":"hour"}function H_({range:e,route:t}){let n=B(le("history/pages",{range:e,route:t}),e==="hour"?Te*2:Ue),{data:o}=n,s=Ve(()=>o&&
Ii(o,o.requests),[o]);if(!o||!s)return l`<div class="plots absent"><${ne} of=${n} /></div>`;let r={times:s.times,marks:o.marks},a=[{label:"Requests",colour:"accent",values:s.perMinute(o.requests),filled:!0},
{label:"Failed",colour:"bad",values:s.perMinute(o.failed)}],i=[{label:"p95",colour:"faint",values:s.cut(o.p95)},{label:"Median",colour:"accent",values:s.cut(o.p50)}];return l`<div class="plots">
		<${Dn} ...${r} title="Pages a minute" lines=${a} format=${nt} tick=${jn} />
		<${Dn} ...${r} title="Page time" lines=${i} format=${ae} tick=${ae} log />
	</div>`}function j_({nodes:e}){let t=[{title:"Node",cell:n=>l`<bdi>${n.node}</bdi>`},{title:"Since",style:"number w8 large muted",cell:n=>l`<${ie} at=${n.since} />`},...km.map(n=>({...n,order:void 0}))];
return l`<${L} title="By node">
		<${_e} label="Pages by node" columns=${t} rows=${e}
			id=${n=>n.node} />
	<//>`}function Sm({params:e,overview:t}){let n=Kn(e),o=Es(n),s=B(n==="hour"?"":"history?range=hour",ge*5),r=o.data?.step===10?o.data:s.data,a=B("queues?order=wait&limit=6",ge*2),i=uo({}),{jobs:c,oldest:f}=t;
return l`<${be} title="Overview"><${Yn} range=${n} /><//>
		<${mm} overview=${t} />
		<div class="figures">
			<${Ne} label="Pushed" value=${nt(Pl(r,"pushed"))}
				note="jobs a minute" href=${E("names")} />
			<${Ne} label="Completed" value=${nt(Pl(r,"done"))}
				note="jobs a minute" href=${E("jobs",{state:"completed"})} />
			<${Ne} label="Ready" value=${M(c.ready)}
				note="and ${M(c.delayed)} delayed" href=${E("jobs",{state:"ready"})} />
			<${Ne} label="Oldest wait" value=${f?at(f.since):de}
				note=${f?`in ${f.queue}`:c.ready?"all are paused or parked":"no job waits"}
				href=${f?E("queue",{name:f.queue}):E("queues")} />
			<${Ne} label=${xt.reserved} value=${M(c.reserved)}
				note="on ${z_(t)}" href=${E("workers")} />
			<${Ne} label="Failed" value=${M(c.failed)} tone=${c.failed?"bad":void 0}
				note="${nt(Pl(r,"failed"))} more a minute" href=${E("jobs",{state:"failed"})} />
		</div>
		<${hr} overview=${t} />
		<${bm} pages=${t.pages} />
		<${$m} list=${t.outboxes} />
		<div class="halves">
			<${L} title="Queues, by oldest wait"
					aside=${l`<a href=${E("queues",{order:"wait"})}>All queues</a>`}>
				${!a.data&&l`<${ne} of=${a} />`}
				${a.data?.total===0&&l`<${ji} />`}
				${!!a.data?.total&&l`
					<${zi} queues=${a.data.queues} unserved=${t.unserved} brief byWait />
				`}
			<//>
			<${fo} polled=${i} />
		</div>
		<${As} history=${o} />
		<${Rs} history=${o} />`}function z_(e){let t=W(e.processes.total,"process","processes"),n=e.remote_workers.total;return n===0?t:e.processes.total>0?`${t}, ${M(n)} remote`:W(n,"remote worker")}var Tm={running:["Running","accent"],ok:["Succeeded","good"],failed:["Failed","bad"],cut_off:["Cut off","bad"],unknown:["Result unknown","calm"]},V_=({id:e})=>E("scheduled-task",{id:e});function Om({task:e}){
return e.paused?l`<${fe} tone="warn">Paused<//>`:e.hanging_since?l`<${fe} tone="bad">Hanging<//>`:e.failing_since?l`<${fe} tone="bad">Failing<//>`:e.stayed_out_at&&l`<${fe} tone="bad">Overdue<//>`}function U_({
task:{last_run:e,skipped_at:t}}){if(t&&(!e||e.ended_at&&N(t)>N(e.started_at)))return l`Skipped<p class="muted"><${ie} at=${t} /></p>`;if(!e)return l`<span class="faint">${de}</span>`;let[n,o]=Tm[e.outcome];
return l`<span class=${o}>${n}</span><p class="muted"><${ie} at=${e.started_at} /></p>`}var J_=[{title:"Task",cell:e=>l`<div class="with-badge">
				<a class="row" href=${V_(e)}><${ot} name=${e.name} /></a>
				<${Om} task=${e} />
			</div>
			<p class="arguments"><bdi>${e.rule}</bdi></p>
			${e.problem&&l`<p class="arguments"><bdi class="bad">${e.problem}</bdi></p>`}`},{title:"Last run",style:"w8 medium",cell:e=>l`<${U_} task=${e} />`},{title:"Took",style:"number w6 large",cell:({last_run:e})=>e?.
ended_at?ae(e.duration_ms/1e3):de},{title:"Next",style:"number w8",cell:({next_at:e})=>e&&N(e)<=lt()?"due":l`<${ie} at=${e} />`}];function Ji({schedule:e,params:t}){let n=Ct({from:t["tasks-from"]??""}),
o={schedule:e,match:t.task,limit:it,offset:n||""},s=B(le("scheduled-tasks",o),Te),r=s.data;if(!s.problem&&!r?.total&&!t.task)return null;let a=l`<${St} label="Find a task" param="task" page="tasks-from" value=${t.
task} />`;return l`<${L} title="Scheduled tasks" aside=${a}>
		${!r&&l`<${ne} of=${s} />`}
		${r?.total===0&&l`<${se} title="No scheduled task has such a name" />`}
		${!!r?.total&&l`
			<${_e} label="Scheduled tasks" columns=${J_} rows=${r.tasks}
				id=${i=>i.id} />
			<${Nt} from=${n} total=${r.total} param="tasks-from" />
		`}
		${r?.full&&l`<footer>
			<span class="warn">pogod lists no more tasks than these. Further ones run, but are not watched.</span>
		</footer>`}
	<//>`}function Mm({params:{id:e=""}}){let t=B(oe("scheduled-tasks",e),ge*2);if(!t.data||t.problem?.status===404)return l`<${be} title="Scheduled task" above=${["Schedules",E("schedules")]} />
			<${ne} of=${t} />`;let{task:n,runs:o}=t.data,s=E("schedule",{name:n.schedule}),r=n.schedule.startsWith("remote/"),a=[["What",n.detail&&l`<code><bdi>${n.detail}</bdi></code>`],["Rule",l`<code><bdi>${n.
rule}</bdi></code>`],["Next",n.next_at&&`${Se(N(n.next_at))}, ${zn(n.next_at)}`],["Schedule",r?n.schedule:l`<a href=${s}>${n.schedule}</a>`],["Runs",M(n.runs)],["Failed",n.failed>0&&M(n.failed)],["Han\
ging since",n.hanging_since&&Se(N(n.hanging_since))],["Failing since",n.failing_since&&Se(N(n.failing_since))],["Last skipped",n.skipped_at&&`${zn(n.skipped_at)}: ${n.skip_reason}`]],i=o.find(c=>c.error)??
o.find(c=>c.ended_at);return l`<${be} title=${n.name} above=${["Schedules",E("schedules")]}
			badge=${l`<${Om} task=${n} />`}>
			<${G_} task=${n} />
		<//>
		${n.stayed_out_at&&l`<${U} tone="bad">
			<b>It is overdue: it was due at ${Se(N(n.stayed_out_at))}, and has not run.</b>${" "}
			${r?"Check that its scheduler runs, and reaches pogod.":l`<a href=${s}>The runs of its schedule</a> may show why.`}
		<//>`}
		<div class="job">
			<${L} title="Runs">
				${o.length===0&&l`<${se} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${o.length>0&&l`<ol class="timeline">
					${o.map(c=>l`<${Q_} key=${c.started_at} run=${c} open=${c===i} />`)}
				</ol>`}
			<//>
			<div class="stack">
				<${L} title="Details"><${Zt} rows=${a} /><//>
			</div>
		</div>`}function G_({task:e}){return l`<${Je} verb="Forget" act=${async()=>(await $e("DELETE",oe("scheduled-tasks",e.id)),ao(E("schedules")),{text:`Forgot ${e.name}.`})} ask=${["Forget the runs of t\
his task?","That ends its notice. The task goes on running, and is listed again without its earlier runs.","Keep them"]} />`}function Q_({run:e,open:t}){let[n,o]=Tm[e.outcome];return l`<li class="event-${o}">
		<header>
			<h3>${n} <span class="muted">${e.ended_at&&`after ${ae(e.duration_ms/1e3)}`}</span></h3>
			<span class="muted">${Se(N(e.started_at))}</span>
		</header>
		<${Ln} text=${e.error} open=${t} />
		<${gs} text=${e.output} open=${t} />
	</li>`}function Pm({schedule:{name:e,backfill_from:t,missed_reason:n}}){let{data:o}=B(t?oe("schedules",e,"missed"):"",Te),[s,r]=[o?.slots[0],o?.slots.at(-1)];if(!o||!s||!r)return null;let a=W(o.slots.length,
"run"),i=s===r?`of ${Se(N(s))}`:`from ${Se(N(s))} to ${Se(N(r))}`,c=async()=>{let{ids:m}=await $e("POST",le(oe("schedules",e,"backfill-missed"),{from:s,to:r}));return{text:`Pushed ${W(m.length,"job")}\
 of ${e}.`}},f=[`Back-fill ${a} of ${e}?`,`Each run ${i} is pushed now, the oldest first.`,"Cancel"],d=l`<${Je} verb="Back-fill ${a}" act=${c} ask=${f} style="primary" />`;return l`<${L} title="Missed runs" aside=${We()&&
d}>
		<p class="inside">
			${o.more?"The first ":""}${a} ${i} did not take place: ${n}.${" "}
			<span class="muted">Back-fill only if that work is still needed.</span>
		</p>
	<//>`}var Cm=new Map([["ok",["Succeeded","good"]],["failed",["Failed","bad"]],["running",["Running","accent"]],["waiting",["Waiting","calm"]],["stopped",["Stopped","warn"]],["deleted",["Deleted","warn"]]]);
function Nm({cron:e,every:t,at:n,timezone:o}){return t?`every ${t.replace(/(?<=[hm])0[ms]/g,"")}`:e?`${e} (${o})`:`once, at ${n} (${o})`}var Em=e=>!!(e.failing_since||e.refused||e.uncomputable),Gi=e=>Em(
e)||e.troubled_tasks>0;function Am({schedule:e}){return e.paused?l`<${fe} tone="warn">Paused<//>`:Em(e)?l`<${fe} tone="bad">Failing<//>`:Gi(e)&&l`<${fe} tone="bad">${W(e.troubled_tasks,"task")} in trouble<//>`}
function Rm({schedule:{name:e,queue:t,paused:n},style:o}){return l`<${Je} verb="Run now" of=${e} act=${async()=>{let{id:r}=await $e("POST",oe("schedules",e,"run"));return{text:`Pushed the job of ${e}.`,
href:Be({queue:t,id:r})}}} style=${o??"primary"} />
		<${Ys} kind="schedules" name=${e} paused=${n} style=${o} />`}function Lm({upcoming:e,name:t}){let n=e?.schedules.find(r=>r.name===t);if(!e||!n)return null;let o=`${n.more?"At least ":""}${W(n.count,
"run")} in the next 24 hours`,s=[...n.quarters].map((r,a)=>r==="1"?`M${a} 0h1v1h-1z`:"").join("");return l`<svg class="day" viewBox="0 0 96 1" preserveAspectRatio="none" role="img" aria-label=${o}>
		<title>${o}</title>
		<path d=${s} />
	</svg>`}function qm({upcoming:e}){let t=e?[32,64].map(n=>`${Qs(e.from+n*e.step)} ${Ir()}`):[];return l`<span class="hours">${["Now",...t,"+24 h"].map(n=>l`<span>${n}</span>`)}</span>`}function Fm({params:e}){
let t=B("schedules",Te),n=B("schedules/upcoming",Ue*4),o=Ct(e),s=(t.data?.schedules??[]).filter(c=>fs(c.name,e.match)).sort((c,f)=>Number(Gi(f)||f.paused)-Number(Gi(c)||c.paused)),a=[{title:"Schedule",
cell:c=>l`<div class="with-badge">
					<a class="row" href=${E("schedule",{name:c.name})}>${c.name}</a>
					<${Am} schedule=${c} />
				</div>
				<p class="arguments">${Nm(c)}</p>`},{title:"Last run",style:"w8 large",cell:({last_run:c})=>{let[f,d]=Cm.get(c?.outcome??"")??[de,"faint"];return l`<span class=${d}>${f}</span>
			${c&&l`<p class="muted"><${ie} at=${c.ended_at} /></p>`}`}},{title:"Next",style:"number w8",cell:c=>l`<${ie} at=${c.next_at} />`},{title:l`<${qm} upcoming=${n.data} />`,style:"quarter medium",cell:c=>l`<${Lm} upcoming=${n.
data} name=${c.name} />`},We()&&{title:"Actions",style:"buttons w11 medium",cell:c=>l`<${Rm} schedule=${c} style="small" />`}],i=e.match?l`<${se} title="No schedule has such a name">Try a shorter part of it.<//>`:
l`<${se} title="No schedules yet">
			Add a <code>[[schedule]]</code> to pogod.toml, and run <code>pogod config reload</code>.
		<//>`;return l`<${be} title="Schedules"><${St} label="Find a schedule" value=${e.match} /><//>
		<${L}>
			${!t.data&&l`<${ne} of=${t} />`}
			${t.data&&s.length===0&&i}
			${s.length>0&&l`
				<${_e} label="Schedules" columns=${a} rows=${s.slice(o,o+it)}
					id=${c=>c.name} />
				<${Nt} from=${o} total=${s.length} />
			`}
		<//>
		<${Ji} params=${e} />`}function Dm({params:e}){let{name:t=""}=e,n=B("schedules",Te),o=B(oe("schedules",t,"history"),ge*2),s=B(`${oe("schedules",t,"next")}?limit=5`,Te),r=B("schedules/upcoming",Ue*4),
a=ds(),i=n.data?.schedules.find($=>$.name===t),c=i&&l`<${Am} schedule=${i} />`,f=l`<${be} title=${t} above=${["Schedules",E("schedules")]} badge=${c}>
		${i&&l`<${Rm} schedule=${i} />`}
	<//>`;if(!i)return l`${f}<${ne} of=${n.data?o:n} />`;let d=o.data?.runs,m=[["Rule",l`<code>${Nm(i)}</code>`],["Queue",l`<a href=${E("jobs",{queue:i.queue})}>${i.queue}</a>`],["Runs so far",M(i.fired)],
["Failed",i.failed>0&&M(i.failed)],["Failing since",i.failing_since&&Se(N(i.failing_since))],["Skipped",i.skipped>0&&`${M(i.skipped)}, because a run was not over`],["Missed",i.last_missed_at&&`${M(i.missed)}\
, the last ${zn(i.last_missed_at)}: ${i.missed_reason}`]],h=s.data?.next.map($=>[Se(N($)),l`<${ie} at=${$} />`])??[];return l`${f}
		${(i.refused||i.uncomputable)&&l`<${U} tone="bad">${Me(i.refused||i.uncomputable)}<//>`}
		${i.paused&&l`<${U} tone="warn"><b>This schedule is paused.</b> It starts no run.<//>`}
		<${Pm} schedule=${i} />
		${i.tasks>0&&l`<${Ji} schedule=${t} params=${e} />`}
		<div class="job">
			<${L} title="Runs">
				${!d&&l`<${ne} of=${o} />`}
				${d?.length===0&&l`<${se} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${!!d?.length&&l`<ol class="timeline">
					${d.map(($,w)=>l`
						<${K_} key=${$.job} run=${$} queue=${i.queue} nameOf=${a} open=${w===0} />
					`)}
				</ol>`}
			<//>
			<div class="stack">
				<${L} title="Details"><${Zt} rows=${m} /><//>
				<${L} title="The next 24 hours">
					<div class="inside">
						<${Lm} upcoming=${r.data} name=${t} />
						<${qm} upcoming=${r.data} />
					</div>
					<${Zt} rows=${h} />
					${s.data?.next.length===0&&l`<${se} title="No further run">
						${i.paused&&"Resume the schedule, and it runs again."}
					<//>`}
				<//>
			</div>
		</div>`}function K_({run:e,queue:t,open:n,nameOf:o}){let[s,r]=Cm.get(e.outcome)??[e.outcome,"calm"],a=e.started_at??e.slot,i=[e.ended_at&&`after ${ae(e.duration_ms/1e3)}`,e.node&&`on ${o(e.node)}`,e.
attempts>1&&`at attempt ${e.attempts}`];return l`<li class="event-${r}">
		<header>
			<h3>
				<a class="row" href=${Be({queue:t,id:e.job})}>${s}</a>${" "}
				<span class="muted">${i.filter(Boolean).join(" ")}</span>
			</h3>
			${a&&l`<span class="muted">${Se(N(a))}</span>`}
		</header>
		${e.outcome!=="ok"&&l`<${Ln} text=${e.reason||e.cut_off} open=${n} />`}
		<${gs} text=${e.output} open=${n} />
	</li>`}var Qi=`pogod wanted ${location.pathname}`,Y_=10*6e4;function Z_(e){Eo(t=>t.setItem(Qi,`${Date.now()} ${e}`))}function X_(){let[,e,t=""]=/^(\d+) (.*)$/.exec(Eo(n=>n.getItem(Qi))??"")??[];return Eo(n=>n.
removeItem(Qi)),Date.now()-Number(e)<Y_?t:""}function Im({address:{view:e,params:t},onDone:n}){let[o,s]=j({busy:!1,refusal:""});async function r(i){s({busy:!0,refusal:""});try{await ou(i),await n();let c=X_();
e==="sign-in"&&Po(t.view?`#/${t.view}`:c||E(""))}catch(c){s({busy:!1,refusal:Me(rt(c).message)})}}xe(()=>{e!=="sign-in"&&Z_(E(e,t))},[e,t]),xe(()=>{e!=="sign-in"||!t.code||(Po(E("sign-in",{view:t.view})),
r({code:t.code}))},[t.code]);function a(i){i.preventDefault();let c=new FormData(i.target).get("token");o.busy||r({token:String(c).trim()})}return l`<main class="alone" aria-busy=${o.busy}>
		<img src=${Na} alt="" width="36" height="36" />
		<${be} title="Sign in to pogod" />
		<div role="alert">${o.refusal&&l`<${U} tone="bad">${o.refusal}<//>`}</div>
		${Ye.tokens&&l`<form onSubmit=${a}>
			<label for="token">Token</label>
			<input id="token" name="token" type="password" autocomplete="current-password" placeholder="pogod_…"
				required autofocus />
			<button class="primary" aria-disabled=${o.busy}>Sign in</button>
		</form>`}
		<p class="muted">
			${Ye.tokens?"Or run ":"Run "}<code>pogod dashboard</code> on the node's machine.
			It prints a link that works once.
		</p>
		${!Ye.tokens&&l`<p class="muted">
			For a lasting way in, make a token with <code>pogod admin token</code>.
		</p>`}
		${Dr()&&!o.busy&&l`<p><a href=${E("")}>Go on as ${Ye.name}</a></p>`}
	</main>`}var Zn=(...e)=>Object.fromEntries(e.map(t=>[t,null]));function ew({view:e,params:t}){return new Map([["pages",Zn("since","route","match","order","from")],["jobs",sd],["queues",Zn("match","order","from")],
["names",Zn("match","order","from","range")],["name",Zn(t.name?"name":"queue","range")],["batches",Zn("match","from")],["schedules",Zn("match","from","task","tasks-from")],["workers",Zn("match","from",
"supervisors-from","range")],["locks",Zn("prefix","from")],["channels",Zn("app","match")]]).get(e)}function tw(e){let t=ew(e);if(!t)return;let n=new URLSearchParams(/\?(.*)$/.exec(location.hash)?.[1]);
for(let[o,s]of Object.entries(e.params)){if(!Object.hasOwn(t,o))return{name:o,why:`is none of ${Object.keys(t).join(", ")}`};if(n.getAll(o).length>1)return{name:o,why:"is given more than once"};if(s===
"")return{name:o,why:"is empty"};let r=t[o];if(r&&!r.includes(s))return{name:o,why:`must be ${r.join(" or ")}`}}}function Wm({address:e,children:t}){let n=tw(e);return n?l`<${be} title="Not understood" />
		<${L}><${se} title="This address has a filter that is not understood">
			<code><bdi>${n.name}</bdi></code> ${n.why}. Mend the address,${" "}
			<a href=${ye({[n.name]:""})}>leave this filter out</a>, or${" "}
			<a href=${E("")}>begin at the overview</a>.
		<//><//>`:t}function Bm({heard_at:e,free_jobs_after:t}){if(!t)return"Its jobs wait until they time out, unless you free them.";let n=N(e)+t-lt();return n>0?`Its jobs are freed in ${Oe(Math.ceil(n))} at the earlie\
st.`:`Its jobs are freed after ${Oe(t)} of silence.`}function Hm({running:e,processes:t,max_processes:n}){let o=W(e.length,"process","processes");return n>t?`${o}, of ${t} to ${n}`:e.length===t?o:`${o}\
, of ${t}`}function Ki({crashes:e,last_exit:t}){return`${W(e,"crash","crashes")}, ${e===1?"by":"the last by"} ${t}.`}var nw=new Map([["memory","memory is short"],["failures","its processes keep crashi\
ng"],["budget","its budget is used up"],["processor","pages need the processors"]]),ql=e=>`Jobs wait, but no process is added: ${nw.get(e)??e}.`;function jm({stopping:e,job:t},{silent:n}){return n?"Un\
known":e?"Stopping":t?"Running":"Idle"}function Fl({silent:e,commands:t}){return e?"Silent":t.some(({failing:n})=>n)?"Failing":t.some(({held:n})=>n==="memory")?"Short of memory":void 0}var Yi=12;function Dl({queues:e}){return l`${e.slice(0,Yi).map(t=>l`<a class="tag" href=${E("queue",{name:t})}>${t}</a>`)}
		${e.length>Yi&&l`<span class="muted">and ${W(e.length-Yi,"more queue")}</span>`}`}var ow=[{title:"Daemon",cell:({name:e})=>l`<bdi title=${e}>${e}</bdi>`},{title:"Last exit",style:"medium muted",cell:e=>e.last_exit?Um(e):de},{title:"State",style:"w7",cell:rw},{title:"Process",style:"\
number w6 small muted",cell:({pid:e})=>e||de},{title:"Up",style:"number w6 small",cell:({started_at:e})=>e?at(e):de},{title:"Restarts",style:"number w6",cell:({restarts:e})=>M(e)}];function zm({daemons:e=[]}){
return e.length>0&&l`<${L}>
		<${_e} label="Daemons" columns=${ow} rows=${e}
			id=${t=>t.name} />
	<//>`}function Vm({nodes:e}){return e.flatMap(t=>{let n=e.length>1?` on ${Un(t)}`:"";return(t.report?.daemons?.filter(s=>s.failing)??[]).map(s=>l`
			<${sw} key="${t.id} ${s.name}" daemon=${s} where=${n} />
		`)})}function sw({daemon:e,where:t}){let{name:n,last_output:o}=e;return l`<${L}>
		<${U} tone="bad"><b>Daemon <bdi>${n}</bdi> keeps failing${t}.</b> Last exit ${Um(e)}<//>
		${o&&l`<${No} label="Last output of ${n}${t}">${o}<//>`}
	<//>`}function rw({state:e,failing:t}){return t?l`<${fe} tone="bad">Failing<//>`:e==="running"?l`<${fe} tone="good">Running<//>`:l`<${fe} tone="warn">${e==="stopping"?"Stopping":"Waiting"}<//>`}function Um({
last_exit:e,last_exit_at:t}){return l`<${ie} at=${t} />: ${e}`}function Jm({params:e,progressOf:t}){let n=Ct(e),o=le("remote-workers",{match:e.match,limit:it,offset:n||""}),s=B(o,ge),{data:r}=s;return l`<${L} title="Remote workers" aside=${r&&`${M(r.running)} of ${M(
r.total)} busy`}>
		${!r&&l`<${ne} of=${s} />`}
		${r?.incomplete&&l`<${U} tone="warn">
			Workers without a job may be missing: a node has not reported all of them.
		<//>`}
		${r?.total===0&&l`<${se} title="No remote worker${e.match?" has such a name":""}">
			One is listed while it holds a job, and for 30 seconds after it last asked for one.
		<//>`}
		${!!r?.total&&l`
			<${lw} workers=${r.workers} progressOf=${t} />
			<${Nt} from=${n} total=${r.total} />
		`}
	<//>`}function lw({workers:e,progressOf:t}){let n=[{title:"Worker and queues",style:"remote-worker",cell:({worker:{name:r,queues:a,release:i}})=>l`<bdi>${r}</bdi>
				<p class="muted" title=${a.join(", ")}>${a.join(", ")}</p>
				${i&&l`<p class="muted" title=${i}>Release <bdi>${i}</bdi></p>`}`},{title:"Job",cell:r=>l`<${aw} ...${r} progressOf=${t} />`},{title:"Running",style:"number w6 small",cell:({job:r})=>r&&at(r.since)},
{title:"Lease ends",style:"number w8 medium",cell:({job:r})=>r&&l`<${ie} at=${r.lease_ends_at} />`},We()&&{title:"Actions",style:"buttons w7",cell:({worker:r,job:a})=>a&&l`<${el} job=${a} worker=${r.name} inRow />`}],
o=r=>r.jobs.length?r.jobs.map(a=>({worker:r,job:a})):[{worker:r}],s=({worker:r,job:a})=>`${a?r.jobs.indexOf(a):0} ${r.name}`;return l`<${_e} label="Remote workers" columns=${n} rows=${e.flatMap(o)} id=${s} />`}
function aw({worker:e,job:t,progressOf:n}){if(!t)return l`None<p class="muted">asked <${ie} at=${e.polled_at} /></p>`;let o=t===e.jobs.at(-1)?e.job_count-e.jobs.length:0;return l`<a href=${Be(t)}>${t.
name?l`<${ot} name=${t.name} />`:t.id}</a>
		<p class="muted">
			of ${t.queue}${t.attempt>1&&`, attempt ${t.attempt}`}
			${o>0&&`, and ${W(o,"more job")}`}
		</p>
		<${Rn} of=${n(t)} running />`}var Ls=e=>e.max_processes>e.processes;function Gm(e){return e?[...e.workers.map(t=>({...t,host:`worker/${t.name}`,title:`Worker ${t.name}`})),{...e.web,host:"pages",title:"Pages"},...e.pools.map(t=>({
...t,host:`pool/${t.name}`,title:`Pool ${t.name}`}))].filter(Ls):[]}function Qm({scaling:e,range:t}){let n=B(le("history/processes",{range:t}),t==="hour"?Te*2:Ue),{data:o}=n;return o?l`<div class="plots">
		${e.map(s=>l`<${iw} key=${s.host} of=${s} history=${o} />`)}
	</div>`:l`<div class="plots absent"><${ne} of=${n} /></div>`}function iw({of:{host:e,title:t,processes:n,max_processes:o},history:s}){let r=Ve(()=>{let i=s.hosts.find(({name:m})=>m===e);if(!i)return;
let c=Di(i.processes,i.processes.length),f=i.processes.map((m,h)=>s.from+h*s.step).slice(c),d=[{label:"Processes",colour:"accent",values:i.processes.slice(c),filled:!0},{label:"Busy",colour:"good",values:i.
busy.slice(c)},{label:"Least",colour:"faint",values:f.map(()=>n),dashed:!0},{label:"Most",colour:"faint",values:f.map(()=>o),dashed:!0}];return{times:f,lines:d}},[s,n,o]),a=i=>Number.isInteger(i)?String(
i):"";return r&&l`<${Dn} ...${r} title=${t} marks=${s.marks} format=${nt} tick=${a} />`}var Il="supervisors-from",Xi=20,cw=1e3,Zi=5,[uw,fw]=[3,50];function Km(e){let t=Ct({from:e[Il]}),n=le("supervisors",{match:e.match,limit:Xi,offset:t||""}),o=B(n,ge),s=ue(!1);return s.current||=!!o.data?.
total,{polled:o,from:t,seen:s.current}}function Ym({polled:e,from:t,seen:n,params:o,progressOf:s}){let{data:r,problem:a}=e;if(!r)return n&&a&&l`<${L} title="Supervisors"><${ne} of=${e} /><//>`;if(r.total===
0)return null;let i=r.total<=uw&&r.supervisors.flatMap(Zm).length<=fw;return l`<${L} title="Supervisors" aside=${M(r.total)}>
		${r.total>Xi&&l`<${dw} match=${o.match} />`}
		${r.supervisors.map(c=>l`
			<${pw} key=${c.name} of=${c} open=${i}
				isAlone=${r.total===1} progressOf=${s} />
		`)}
		<${Nt} from=${t} total=${r.total} param=${Il} size=${Xi} />
	<//>`}var Zm=({commands:e})=>e.flatMap(({running:t})=>t);function dw({match:e}){let{data:t}=B(le("supervisors",{match:e,limit:cw}),Ue),n=t?.supervisors.filter(Fl)??[];return n.length>0&&l`<${U} tone="warn">
		<b>${W(n.length,"supervisor needs","supervisors need")} attention.</b>
		${n.slice(0,Zi).map(o=>l`<p>
			${Fl(o)}:${" "}
			<a href=${E("workers",{match:o.name})}><bdi>${o.name}</bdi></a>
		</p>`)}
		${n.length>Zi&&l`<p>And ${M(n.length-Zi)} more.</p>`}
	<//>`}function pw({of:e,open:t,isAlone:n,progressOf:o}){let[s,r]=j(t);xe(()=>{n&&r(!0)},[n]);let{name:a,silent:i,commands:c}=e,f=Zm(e),d=Fl(e);return l`<details class="supervisor" open=${s} onToggle=${({
currentTarget:h})=>r(h.open)}>
		<summary>
			<span class="aside">${f.filter(({job:h})=>h).length} of ${f.length} busy</span>
			<b><bdi>${a}</bdi></b>${" "}
			${d&&l`<${fe} tone=${d==="Short of memory"?"warn":"bad"}>${d}<//>`}
		</summary>
		${s&&l`
			${i&&l`<${U} tone="bad">
				<b>No node has heard of it for ${at(e.beat_at)}.</b> ${Bm(e)}
			<//>`}
			${c.length===0&&l`<p class="inside muted">
				It is known only from its jobs, which are among those of the remote workers.
			</p>`}
			${c.map(h=>l`
				<${mw} key=${h.name} command=${h} supervisor=${e} progressOf=${o} />
			`)}
		`}
	</details>`}function mw(e){let{name:t,queues:n,held:o,failing:s,crashes:r,running:a}=e.command;return l`<div class="command">
		<header>
			<h3><bdi>${t}</bdi></h3>
			<div class="tags"><${Dl} queues=${n} /></div>
			<span class="aside">${Hm(e.command)}</span>
		</header>
		${s&&l`<${U} tone="bad">
			<b>It keeps crashing.</b> ${Ki(e.command)} The supervisor’s log says why.
		<//>`}
		${o&&l`<${U} tone="warn">${ql(o)}<//>`}
		${!s&&r>0&&l`<p class="inside muted">${Ki(e.command)}</p>`}
		${a.length>0&&l`<${$w} ...${e} />`}
	</div>`}function $w({command:e,supervisor:t,progressOf:n}){let o=[{title:"Process",style:"w7 muted",cell:({name:s,pid:r,started_at:a})=>l`<span title=${s}>${r}</span><p>up ${at(a)}</p>`},{title:"Stat\
e",style:"w6",cell:s=>jm(s,t)},{title:"Job",cell:s=>l`<${hw} process=${s} progressOf=${n} />`},{title:"Running",style:"number w7 small",cell:({job:s})=>s&&at(s.since)}];return l`<${_e} label="Processes of ${e.
name} under ${t.name}" columns=${o}
		rows=${e.running} id=${s=>s.name} />`}function hw({process:{job:e,job_count:t},progressOf:n}){return e&&l`<a href=${Be(e)}>${e.name?l`<${ot} name=${e.name} />`:e.id}</a>
		<p class="muted">
			of ${e.queue}${e.attempt>1&&`, attempt ${e.attempt}`}
			${t>1&&`, and ${W(t-1,"more job")}`}
		</p>
		<${Rn} of=${n(e)} running />`}function t$({params:e,overview:t}){let n=B("nodes",ge),o=n.data?.nodes,s=Gm(o?.find(d=>d.self)?.report),r=Zr(t.jobs.reserved>0),a=Kn(e),i=Km(e),c=t.remote_workers.total>0||i.seen||!!e.match,f=c?o?.filter(
d=>!gw(d)):o;return l`<${be} title="Workers">
			${c&&l`
				<${St} label="Find a remote worker" page=${["from",Il]} value=${e.match} />
			`}
			${s.length>0&&l`<${Yn} range=${a} />`}
		<//>
		${o&&l`<${Vm} nodes=${o} />`}
		<${Ym} ...${i} params=${e} progressOf=${r} />
		${c&&l`<${Jm} params=${e} progressOf=${r} />`}
		${!o&&l`<${ne} of=${n} />`}
		${f?.map(d=>l`
			${t.nodes.total>1&&l`<h2 class="part">${Un(d)}</h2>`}
			${d.self&&s.length>0&&l`<${Qm} scaling=${s} range=${a} />`}
			<${bw} key=${d.id} node=${d} withRemote=${c} progressOf=${r} />
		`)}`}var gw=({report:e})=>!!e&&!e.web.mode&&!e.daemons&&e.workers.length+e.pools.length===0;function bw({node:e,withRemote:t,progressOf:n}){let{report:o}=e;if(!o)return l`<${U} tone=${e.up?"warn":"b\
ad"}>
			${e.up?Me(e.error):`Node ${Un(e)} is down.`}
		<//>`;let s=o.workers.filter(c=>c.processes>0),r=s.filter(Xm),a=s.filter(c=>!Xm(c)),i=o.workers.filter(c=>c.processes===0).flatMap(c=>c.list);return l`
		${r.length===0&&!t&&l`<${L}>
			<${se} title="No workers here">
				${o.web.mode?l`Add a <code>[[worker]]</code> with a script and its queues to pogod.toml,
						and run <code>pogod config reload</code>. Or start a remote worker.`:l`Start a remote worker, with <code>POGOD_URL</code> and <code>POGOD_TOKEN</code>.`}
			<//>
		<//>`}
		<${e$} workers=${r} progressOf=${n} />
		<${kw} report=${o} />
		<${e$} workers=${a} progressOf=${n} />
		<${zm} daemons=${o.daemons} />
		${i.length>0&&l`<${L} title="Runs of schedules, and other processes">
			<${n$} label="Other processes" list=${i} progressOf=${n} />
		<//>`}
	`}var Xm=({kind:e,sweeper:t})=>e!=="schedule"&&!t;function e$({workers:e,progressOf:t}){return l`<div class="workers">
		${e.map(n=>l`<${ww} key=${n.name} worker=${n} progressOf=${t} />`)}
	</div>`}var _w=new Map([["waiting","Free"],["starting","Starting"],["draining","Stopping"],["running","Busy"]]);function n$({label:e,list:t,progressOf:n}){return l`<${_e} label=${e} columns=${[{title:"\
Process",style:"w6 muted",cell:({pid:r})=>r||de},{title:"Job",style:"work",cell:({job:r,state:a})=>r?l`<div class="with-badge">
					<a class="row" href=${Be(r)}>
						${r.name?l`<${ot} name=${r.name} />`:`${r.id} of ${r.queue}`}
					</a>
					${r.attempt>1&&l`<${fe} tone="warn">Attempt ${r.attempt}<//>`}
				</div>
				<${Rn} of=${n(r)} running />`:l`<span class="muted">${_w.get(a)??a}</span>`},{title:"Running",style:"number w6",cell:({job:r})=>r&&at(r.since)},{title:"Stack",style:"buttons to-stack",cell:({job:r})=>r&&
l`<a aria-label="Stack of job ${r.id}"
				href=${E("job",{queue:r.queue,id:r.id,stack:"1"})}>Stack</a>`}]} rows=${t} id=${r=>`${r.pid} ${t.indexOf(r)}`} />`}function ww({worker:e,progressOf:t}){let n=e.schedule?`Schedule ${e.schedule}`:e.
name,o=l`${n} ${e.stalled&&l`<${fe} tone="bad">Stalled<//>`}`,s=Math.max(e.processes,e.list.length),r=Ls(e)?` \xB7 ${o$(e)} processes`:"";return l`<${L} title=${o} aside="${e.running} of ${s} busy${r}">
		<div class="tags inside"><${yw} worker=${e} /></div>
		${e.held_by&&l`<p class="inside muted">${ql(e.held_by)}</p>`}
		<${n$} label="Processes of ${e.name}" list=${e.list} progressOf=${t} />
		${e.last_error&&l`
			<footer class=${e.stalled?"stalled":"last-error"} title=${e.last_error}>
				<p>Last error <${ie} at=${e.last_error_at} />: ${En(e.last_error)}</p>
			</footer>
		`}
	<//>`}function yw({worker:{schedule:e,sweeper:t,queues:n}}){return t?l`<span class="muted">It sweeps the outbox, and takes no job.</span>`:e?l`<a class="tag" href=${E("schedule",{name:e})}>Its runs</a>`:
l`<${Dl} queues=${n} />`}var o$=e=>Ls(e)?`${e.processes} to ${e.max_processes}`:`${e.processes}`,vw=e=>Ls(e)?e.current_processes:e.processes;function kw({report:{web:e,pools:t}}){let n={...e,name:`Pag\
es, in ${e.mode} mode`,running:e.busy,queued:e.waiting,done:e.requests,failed:e.failures??null},o=[...e.mode?[n]:[],...t.map(r=>({...r,name:`Pool ${r.name}`}))],s=[{title:"Pages and pools",cell:r=>r.name},
{title:"Busy",style:"number w6",cell:r=>`${r.running} of ${vw(r)}`},o.some(Ls)&&{title:"Processes",style:"number w7 small",cell:o$},{title:"Waiting",style:"number w6",cell:r=>M(r.queued)},{title:"Serv\
ed",style:"number w8 small",cell:r=>M(r.done)},{title:"Failed",style:"number w6 small",cell:({failed:r})=>r===null?de:M(r)}];return o.length>0&&l`<${L}>
		<${_e} label="Pages and pools" columns=${s} rows=${o}
			id=${r=>r.name} />
	<//>`}var xw=new Map([["",[Sm,""]],["pages",[gm,"pages","route"]],["queues",[zp,"queues"]],["queue",[Up,"queues","name"]],["jobs",[em,"jobs"]],["job",[Uf,"jobs","queue","id","step"]],["names",[fm,"names"]],
["name",[dm,"names","name","queue"]],["batches",[yu,"batches"]],["schedules",[Fm,"schedules"]],["schedule",[Dm,"schedules","name"]],["scheduled-task",[Mm,"schedules","id"]],["locks",[sm,"locks"]],["wo\
rkers",[t$,"workers"]],["channels",[xu,"channels"]],["cluster",[vu,"cluster"]]]);function Sw(){let e=ru(),[t,n]=j({}),o=ue(!1);async function s(){if(!o.current){o.current=!0;try{n({data:await ka()})}catch(r){
let a=rt(r);n(i=>({data:[401,403].includes(a.status)?void 0:i.data,problem:a})),setTimeout(s,Te)}o.current=!1}}return xe(()=>{s(),Mo.addEventListener("refused",s),addEventListener("storage",s)},[]),t.
data?!Dr()||e.view==="sign-in"?l`<${Im} address=${e} onDone=${s} />`:l`<${Tw} address=${e} onSignOut=${s} />`:l`<main class="alone" aria-busy=${!t.problem}><${ne} of=${t} /></main>`}function Tw({address:e,
onSignOut:t}){let{view:n,params:o}=e,s=B("overview",ge),{data:r,problem:a}=s;xe(()=>r&&au(r.at),[r]),uu(),Mw();let[i,c,...f]=xw.get(n)??[Pw,"none"],d=JSON.stringify([n,f.map(w=>o[w])]),m=cu(e,d),h=r&&
!a&&!r.nodes.leader&&n!==""&&n!=="cluster",$=r?l`<${Ow} key=${d}>
			<${Wm} address=${{view:n,params:o}}><${i} params=${o} overview=${r} /><//>
		<//>`:l`<${ne} of=${s} />`;return l`<button class="skip" onClick=${()=>m.current?.focus()}>Skip to the content</button>
		<${gu} entry=${c} overview=${r} away=${!!a} onSignOut=${t} />
		<main ref=${m} tabindex="-1">
			<div role="alert">
				${r&&a&&l`<${U} tone="bad">
					<b>${Me(a.message)}</b> What you see may be old. This page keeps trying.
				<//>`}
				${h&&l`<${U} tone="bad">
					<b>The cluster has no leader.</b> Nothing can change, and what you see may be old.
				<//>`}
			</div>
			${$}
		</main>
		<${$u} />`}function Ow({children:e}){let[t]=Zc(n=>reportError(n));return t?l`<${U} tone="bad">
		<b>This view cannot be drawn.</b> If pogod was upgraded, reload the page.
		Otherwise this is a bug: ${String(t)}
	<//>`:e}function Mw(){It(()=>{let e=()=>document.querySelector("main input[type=search]");function t(n){if(!(n.key!=="/"||n.ctrlKey||n.metaKey)&&!document.querySelector("input:focus, dialog[open]")){
if(n.preventDefault(),e())return e()?.focus();addEventListener("hashchange",()=>setTimeout(()=>e()?.focus()),{once:!0}),ao(E("jobs"))}}return addEventListener("keydown",t),()=>removeEventListener("key\
down",t)},[])}function Pw(){return l`<${be} title="Not found" />
		<${L}><${se} title="No view has this address">Begin at <a href=${E("")}>the overview</a>.<//><//>`}document.body.replaceChildren();Hc(l`<${Sw} />`,document.body);
