var Ie,Fc,Q$,lo,pa,Lr,Dc,Nr,Ic,$a,ma,K$,Js=Symbol.for("pv"),qr={},Fr=[],Y$=/^m(i|n|o|s|text|space)$/,Wc=Array.isArray,ha=Fr.slice,Oo=Object.assign;function To(e){e&&e.parentNode&&e.remove()}function Bc(e,t,n){
var o,s,r,a={},i=arguments.length;for(r in t)r=="key"?o=t[r]:r=="ref"&&typeof e!="function"?s=t[r]:a[r]=t[r];return i>2&&(a.children=i>3?ha.call(arguments,2):n),Vs(e,a,o,s,null)}function Vs(e,t,n,o,s){var r={type:e,props:t,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:Js,__v:s||++Fc,__i:-1,__u:0};return!s&&Ie.vnode&&Ie.vnode(r),r}function Dr(e){return e.children}function Ar(e,t){this.props=e,this.context=t,this.__g=0}function Mo(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&n.__e)return n.__e;if(typeof e.type!=
"function"||e.props.__P)return null}return e.__&&Mo(e.__,e.__i+1)}function Lc(e){(8&e.__g||(e.__g|=8,lo.push(e),Lr++))&&pa==Ie.debounceRendering||((pa=Ie.debounceRendering)||queueMicrotask)(Hc)}function Hc(){
try{for(var e,t,n,o,s,r,a,i=1;lo.length;)if(Ie.__k&&Ie.__k(),lo.length>i&&lo.sort(Dc),e=lo.shift(),i=lo.length,e&&8&e.__g&&(s=e.__P)&&(o=(t=e.__v).__e,r=[],a=[],(n=Oo({constructor:Js},t)).__v=t.__v+1,
Ie.vnode&&Ie.vnode(n),ga(s,n,t,e.__n,s.namespaceURI,32&t.__u?[o]:null,r,o||Mo(t),32&t.__u,a),n.__v=t.__v,n.__.__k[n.__i]=n,Vc(r,n,a),t.__=t.__e=null,n.__e!=o))for(;(n=n.__)&&n.__c&&!n.props.__P;)n.__e=
null,n.__k.some(function(c){return c&&(n.__e=c.__e)})}finally{(Lr=lo.length)&&(pa||queueMicrotask)(Hc)}}function jc(e,t,n,o,s,r,a,i,c,f,d){var m,h,$,y,w,k,T,x=o.__k||Fr;for(Wc(t)||(t=[t]),c=Z$(n,t,x,c,
k=t.length),m=0;m<k;m++)($=n.__k[m])!=null&&(h=~$.__i&&x[$.__i]||qr,$.__i=m,T=ga(e,$,h,s,r,a,i,c,f,d),y=$.__e,(h.ref!=$.ref||8&h.__u)&&(h.ref&&ba(h.ref,null,$,h),$.ref&&d.push($.ref,$.__c||y,$)),w=w||
y,!(4&$.__u)||$.__v&&c&&c==h.__e&&typeof $.type=="function"?typeof $.type=="function"&&T!==void 0?c=T:y&&(c=y.nextSibling):c=zc($,c,e,!h.__v),h.__&&(h.__=h.__e=null),$.__u&=-21);return n.__e=w,c}function Z$(e,t,n,o,s){
var r,a,i,c,f,d,m,h,$,y=n.length,w=y,k=0,T=0,x=e.__k=Array(s);for(r=0;r<s;r++)(a=t[r])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a!="object"||a.constructor===String?a=x[r]=Vs(null,a):Wc(
a)?a=x[r]=Vs(Dr,{children:a}):a.constructor===Js&&a.__b?a=x[r]=Vs(a.type,a.props,a.key,a.ref,a.__v):x[r]=a,c=r+k,a.__=e,a.__b=e.__b+1,i=null,~(f=a.__i=X$(a,n,c,w))&&(w--,(i=n[f])&&(i.__u|=2)),i&&i.__v?
(a.__u|=16,f==c-1?k--:f==c+1?k++:f!=c&&(f>c?k--:k++,T=1)):(~f||(s>y?k--:s<y&&k++),typeof a.type!="function"&&(a.__u|=4))):x[r]=null;if(T){for(d=[],m=[],r=0;r<s;r++)if((a=x[r])&&16&a.__u){for(k=0,h=d.length;k<
h;)d[$=k+h>>1]<a.__i?k=$+1:h=$;d[k]=a.__i,m[r]=k+1}for(k=d.length;r--;)m[r]&&(m[r]==k?k--:x[r].__u|=4)}if(w)for(r=0;r<y;r++)!(i=n[r])||2&i.__u||(i.__e==o&&(o=Mo(i)),_a(i,i));return o}function zc(e,t,n,o){
var s,r,a,i,c;if(typeof e.type=="function"){if(e.props.__P)return t;if(s=e.__k)for(r=0;r<s.length;r++)(a=s[r])&&(a.__=e,t=zc(a,t,n,!1));return t}for(t&&!t.parentNode&&(t=Mo(e))&&!t.parentNode&&(t=null),
i=e.__e,c=t;c&&c.nodeType==8;)c=c.nextSibling;for(i!=c&&(!o&&n.moveBefore&&i.parentNode?n.moveBefore(i,t):n.insertBefore(i,t||null)),t=i;(t=t&&t.nextSibling)&&t.nodeType==8&&!t.data.startsWith("$s");)
;return t}function X$(e,t,n,o){var s,r=e.key,a=e.type,i=t[n],c=i&&!(2&i.__u);if(i===null&&r==null||c&&r==i.key&&a==i.type)return n;if(o>(c?1:0)){for(s=n-1;s>=0;s--)if((i=t[s])&&!(2&i.__u)&&r==i.key&&a==i.type)return s;
for(s=n+1;s<t.length;s++)if((i=t[s])&&!(2&i.__u)&&r==i.key&&a==i.type)return s}return-1}function qc(e,t,n){n==null&&(n=""),t[0]=="-"?e.setProperty(t,n):e[t]=n}function Er(e,t,n,o,s){var r,a;if(t=="sty\
le")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.cssText=o=""),o)for(t in o)n&&t in n||qc(e.style,t);if(n)for(t in n)o&&n[t]===o[t]||qc(e.style,t,n[t])}else if(t[0]=="o"&&
t[1]=="n")typeof n!="function"&&(n=null),(e.__e||(e.__e={}))[t]=n,n&&typeof o=="function"||(a=ma[t]||(ma[t]=eh(t)),(e.__a||(e.__a={}))[t]=$a,r=t!=(t=t.replace(Ic,"$1")),(t=t.slice(2))[0]<"a"&&(t=t.toLowerCase()),
n?e.addEventListener(t,a,r):e.removeEventListener(t,a,r));else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="href"&&t!="l\
ist"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?
e.removeAttribute(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function eh(e){return function(t){var n=this.__e;if(n){if(n=n[e],t[Nr]==null)t[Nr]=$a++;else if(t[Nr]<this.__a[e])return;return n(Ie.event?
Ie.event(t):t)}}}function ga(e,t,n,o,s,r,a,i,c,f){var d,m,h,$,y,w,k,T,x,C,S,U,q,ce,Y,me,Z,R,X=t.type;if(t.constructor!==Js)return null;128&n.__u&&(c=32&n.__u,d=n.__c.__z)&&(t.__u|=c,m=r=[],d.nodeType==
8?i=Rr(d,r):r.push(d),i=r[0]||i),(d=Ie.__b)&&d(t);e:if(typeof X=="function"){h=a.length;try{if(T=t.props,x=(d=X.prototype)&&d.render,C=(d=X.contextType)&&o[d.__c],S=d?C?C.props.value:d.__:o,($=n.__c)?
(t.__c=$,2&$.__g&&($.__g|=1)):(x?t.__c=$=new X(T,S):(t.__c=$=new Ar(T,S),$.constructor=X,$.render=nh),C&&C.sub($),$.state||($.state={}),$.__n=o,$.__g|=8,$.__h=[],$.__k=[]),x&&($.__s||($.__s=$.state),X.
getDerivedStateFromProps&&($.__s==$.state&&($.__s=Oo({},$.__s)),Oo($.__s,X.getDerivedStateFromProps(T,$.__s)))),y=$.props,w=$.state,$.__v=t,n.__c){if(T!==y&&x&&!X.getDerivedStateFromProps&&$.componentWillReceiveProps&&
$.componentWillReceiveProps(T,S),t.__v==n.__v&&!(8&$.__g)||!(4&$.__g)&&$.shouldComponentUpdate&&$.shouldComponentUpdate(T,$.__s,S)===!1){t.__v!=n.__v&&($.props=T,$.state=$.__s,$.__g&=-9),t.__e=n.__e,t.
__k=n.__k,t.__k.some(function(D){D&&(D.__=t)}),Fr.push.apply($.__h,$.__k),$.__k=[],$.__h.length&&a.push($),i=Mo(n);break e}$.componentWillUpdate&&$.componentWillUpdate(T,$.__s,S),x&&$.componentDidUpdate&&
$.__h.push(function(){$.componentDidUpdate(y,w,k)})}else x&&!X.getDerivedStateFromProps&&$.componentWillMount&&$.componentWillMount(),x&&$.componentDidMount&&$.__h.push($.componentDidMount);$.context=
S,$.props=T,$.__P=e,$.__g&=-5,U=Ie.__r,q=x?1:25;do $.__g&=-9,U&&U(t),d=$.render($.props,$.state=$.__s,$.context);while(8&$.__g&&--q);x&&(Fr.push.apply($.__h,$.__k),$.__k=[]),$.state=$.__s,$.getChildContext&&
(o=Oo({},o,$.getChildContext())),x&&n.__c&&$.getSnapshotBeforeUpdate&&(k=$.getSnapshotBeforeUpdate(y,w)),ce=d&&d.type===Dr&&d.key==null?d.props.children:d,T.__P&&(d=i,s=(e=T.__P).namespaceURI,c=r=null,
n.props&&n.props.__P!=e&&(n.__k.some(function(D){D&&_a(D,D)}),n.__k=null),i=n.__k&&Mo(n,0)),i=jc(e,ce,t,n,o,s,r,a,i,c,f),T.__P&&(t.__e=null,i=d),t.__u&=-161,m&&m.some(To),$.__h.length&&a.push($),1&$.__g&&
($.__g&=-4)}catch(D){if(a.length=h,t.__v=null,c||r)if(D&&D.then){if(t.__u|=128|c,r){for(~(Z=r.indexOf(i||void 0))||(Z=r.length);(R=r[Z-1])&&R.nodeType==8;)Z--;for(;Z<r.length;Z++)if(R=r[Z])if(r[Z]=null,
Y){if(R==me)break}else{if(R.nodeType!=8)break;R.data.startsWith("$s")&&(me=Rr(Y=R))}}if(!Y){for(;i&&i.nodeType==8&&i.nextSibling;)i=i.nextSibling;Y=i}(d=Rr(Y=t.__c.__z||(t.__c.__z=Y)))?(t.__e=Y,i=d):t.
__e=i,i=i&&i.nextSibling}else r&&r.some(To);else t.__e=n.__e;t.__k||(t.__k=n.__k||[]),t.__k.some(function(te){te&&(te.__=t)}),D&&D.then||Uc(t),(d=n.__c)&&d.__v!=t&&((t.__c=d).__v=t),Ie.__e(D,t,n)}}else
i=t.__e=th(n.__e,t,n,o,s,r,a,c,f,e);return(d=Ie.diffed)&&d(t),i}function Rr(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith("$s"))
n++;else if(e.data.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function Uc(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(Uc))}function Vc(e,t,n){for(var o=0;o<n.length;)ba(n[o++],n[o++],n[o++]);Ie.
__c&&Ie.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(r){r.call(s)})}catch(r){Ie.__e(r,s.__v)}})}function th(e,t,n,o,s,r,a,i,c,f){var d,m,h,$,y,w,k,T,x=n.props||qr,C=t.props,S=t.type;
if(S=="svg"?s="http://www.w3.org/2000/svg":S=="math"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://www.w3.org/1999/xhtml"),r){for(d=0;d<r.length;d++)if((y=r[d])&&(S?y.localName==S:y.nodeType==3)){
e=y,r[d]=null;break}}if(!e){if(T=f.ownerDocument||document,!S)return T.createTextNode(C);e=T.createElementNS(s,S,C.is?C:f),i&&(Ie.__m&&Ie.__m(t,r),i=!1),r=null}if(S){if(f=S=="template"&&e.content||e,r=
S=="textarea"&&C.defaultValue!=null?null:r&&ha.call(f.childNodes),!i&&r)for(x={},d=0;d<e.attributes.length;d++)x[(y=e.attributes[d]).name]=y.value;for(d in x)y=x[d],d=="dangerouslySetInnerHTML"?h=y:d==
"children"||d in C||d=="value"&&"defaultValue"in C||d=="checked"&&"defaultChecked"in C||Er(e,d,null,y,s);for(d in C)y=C[d],d=="children"?$=y:d=="dangerouslySetInnerHTML"?m=y:d=="value"?w=y:d=="checked"?
k=y:i&&typeof y!="function"||x[d]===y||Er(e,d,y,x[d],s);m?(i||h&&(m.__html==h.__html||m.__html==e.innerHTML)||(e.innerHTML=m.__html),t.__k=[]):(h&&(e.textContent=""),(S=="foreignObject"||s=="http://ww\
w.w3.org/1998/Math/MathML"&&Y$.test(S))&&(s="http://www.w3.org/1999/xhtml"),jc(f,$,t,n,o,s,r,a,r?r[0]:n.__k&&Mo(n,0),i,c),r&&r.some(To)),i&&S!="textarea"||(d="value",S=="progress"&&w==null?e.removeAttribute(
d):w==null||w===e[d]&&(S!="progress"||w)||Er(e,d,w,x[d],s),d="checked",k!=null&&k!=e[d]&&Er(e,d,k,x[d],s))}else x===C||i&&e.data==C||(e.data=C);return e}function ba(e,t,n,o){try{typeof e=="function"?t?
t.__x=e(t)||1:o&&(o=o.__c||o.__e)&&(t=o.__x)&&(o.__x=null,typeof t=="function"?t():e(null)):e.current=t}catch(s){Ie.__e(s,n)}}function _a(e,t,n){var o,s,r,a;if(Ie.unmount&&Ie.unmount(e),!(o=e.ref)||o.
current&&o.current!=e.__e||ba(o,null,t,e),o=e.__c){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(i){Ie.__e(i,t)}o.__P=o.__n=null}if(o=e.__k)for(a=0;a<o.length;a++)o[a]&&_a(o[a],t,typeof e.
type!="function"||n&&!e.props.__P);n||((o=e.__c)&&(o=o.__z)&&(s=Rr(o,r=[]))&&(o==e.__e&&r.some(To),To(s),To(o)),To(e.__e)),e.__e=e.__c=e.__=null}function nh(e,t,n){return this.constructor(e,n)}function Jc(e,t){
var n,o,s,r;Ie.__&&Ie.__(e,t),t.nodeType==9&&(t=t.documentElement),o=(n=e&&32&e.__u)?null:t.__k,t.__k=Vs(Dr,{children:[e]}),s=[],r=[],ga(t,t.__k,o||qr,qr,t.namespaceURI,o?null:t.firstChild?ha.call(t.childNodes):
null,s,o?o.__e:t.firstChild,n,r),Vc(s,t.__k,r),t.__k.props.children=null}Ie={__e:function(e,t,n,o){for(var s,r,a;t=t.__;)if((s=t.__c)&&(t=s.__v)&&!(1&s.__g)){s.__g|=4;try{if((a=(r=s.constructor)&&r.getDerivedStateFromError)&&s.setState(r.getDerivedStateFromError(e)),s.componentDidCatch&&
(s.componentDidCatch(e,o||{}),a=1),a&&8&s.__g)return void(s.__g|=2)}catch(i){e=i}}throw Lr=0,e}},Fc=0,Q$=function(e){return e!=null&&e.constructor===Js},Ar.prototype.setState=function(e,t){var n=this.
__s;n&&n!=this.state||(n=this.__s=Oo({},this.state)),typeof e=="function"&&(e=e(Oo({},n),this.props)),e&&(Oo(n,e),this.__v&&(t&&this.__k.push(t),Lc(this)))},Ar.prototype.forceUpdate=function(e){this.__v&&
(this.__g|=4,e&&this.__h.push(e),Lc(this))},Ar.prototype.render=Dr,lo=[],Lr=0,Dc=function(e,t){return e.__v.__b-t.__v.__b},Nr=Symbol(),Ic=/(PointerCapture)$|Capture$/i,$a=0,ma={},K$=0;var tu,Dt,Gc,wa=Object.is,Ir=0,nu=[],Wr=[],kt=Ie,Qc=kt.__r,Kc=kt.diffed,Yc=kt.__c,Zc=kt.unmount;function Qs(e){var t=tu++;kt.__h&&kt.__h(Dt,t,Ir||e),Ir=0;var n=Dt.__H||(Dt.__H={__:[],__h:[]});return n.
__[t]||(n.__[t]={})}function j(e){return Ir=1,oh(ru,e)}function oh(e,t,n){var o,s=Qs(2);return s.t=e,s.__c||(s.__=[n?n(t):ru(void 0,t),function(r){var a=(s.__N||s.__)[0],i=s.t(a,r);wa(a,i)||(s.__N=[i,
s.__[1]],s.__c.setState({}))}],s.__c=Dt,Dt.__f||(Dt.__f=!0,Dt.shouldComponentUpdate=(o=Dt.shouldComponentUpdate,function(r,a,i){var c=this.__H;if(!c)return!0;var f=!1,d=this.props!=r;if(c.__.some(function(h){
h.__N&&(f=!0,wa(h.__[0],h.__N[0])||(d=!0))}),o){var m=o.call(this,r,a,i);return f?m||d:m}return!f||d}))),s.__}function It(e,t){var n=Qs(3);!kt.__s&&va(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,Dt.__H.__h.push(
n))}function xe(e,t){var n=Qs(4);!kt.__s&&va(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,Dt.__h.push(n))}function ue(e){return Ir=5,Ue(function(){return{current:e}},[])}function Ue(e,t){var n=Qs(7);return va(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function ou(e){var t=Qs(10),n=j();return t.__=e,Dt.componentDidCatch||(Dt.componentDidCatch=function(o,s){t.__&&t.__(o,s),n[1](o)}),[n[0],function(){return n[1]()}]}function su(e){for(var t,n=[],o=function(){try{Gs(t)}catch(s){e?kt.__e(s,{__:(t=t.__P)&&t.__v}):(t.__c=function(){throw s},n.push(t))}};t=Wr.shift();)o();Wr=n}function sh(){var e;do for(su(1);e=nu.shift();){
var t=e.__H;if(e.__P&&t)try{t.__h.some(Gs),t.__h.some(ya),t.__h=[]}catch(n){t.__h=[],kt.__e(n,e.__v)}}while(Wr.length)}kt.__k=su,kt.__r=function(e){Qc&&Qc(e);var t=e.__c,n=t.__H;n&&(Dt==t?t.__h=[]:(n.
__h.some(Gs),n.__h.some(ya)),n.__h=[],n.__.some(function(o){o.__N&&(o.__=o.__N),o.u=o.__N=void 0})),Dt=t,tu=0},kt.diffed=function(e){Kc&&Kc(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&eu(nu.push(t)),t.
__H.__.some(function(n){n.u&&(n.__H=n.u)})),Dt=null},kt.__c=function(e,t){t.some(function(n){try{n.__h.some(Gs),n.__h=n.__h.filter(function(o){return!o.__||ya(o)})}catch(o){n.__h=[function(){throw o}]}}),
Yc&&Yc(e,t)},kt.unmount=function(e){Zc&&Zc(e);var t,n,o=e.__c;o&&o.__H&&(o.__H.__.some(function(s){try{if(s.__P&&s.__c){if(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}s.__P=n,eu(
Wr.push(s))}else Gs(s)}catch(r){t=r}}),o.__H=void 0,t&&kt.__e(t,o.__v))};var Xc=typeof requestAnimationFrame=="function";function rh(e){var t=function(){clearTimeout(n),Xc&&cancelAnimationFrame(o),setTimeout(
e)},n=setTimeout(t,35),o=Xc&&requestAnimationFrame(t)}function eu(e){e!=1&&Gc==kt.requestAnimationFrame||((Gc=kt.requestAnimationFrame)||rh)(sh)}function Gs(e){var t=e.__c;typeof t=="function"&&(e.__c=
void 0,t())}function ya(e){e.__c=e.__()}function va(e,t){return!e||e.length!=t.length||t.some(function(n,o){return!wa(n,e[o])})}function ru(e,t){return typeof t=="function"?t(e):t}var au=new URL("../../api/v1/",import.meta.url),ka=`pogod ${au.pathname}`,lh=1e4,Po=new EventTarget,Ye={name:"",role:"",session:!1,tokens:!1},jn=class extends Error{constructor(t,n,o=0){super(n),this.
status=t,this.count=o}};function rt(e){return e instanceof jn?e:new jn(0,String(e))}function Hr(){return Ye.role==="read"||We()}function We(){return Ye.role==="operate"||Ye.role==="admin"}function le(e,t){
let o=Object.entries(t).filter(([,s])=>s!==void 0&&s!=="").map(([s,r])=>`${s}=${encodeURIComponent(String(r))}`).join("&");return o?`${e}?${o}`:e}function oe(...e){return e.map(encodeURIComponent).join(
"/")}function Nn(e,t){let n=AbortSignal.timeout(lh);return xa("GET",e,{signal:t?AbortSignal.any([t,n]):n})}async function $e(e,t,n){let o={body:typeof n=="object"?JSON.stringify(n):n};try{return await xa(
e,t,o)}catch(s){if(rt(s).status!==419)throw s;return await Oa(),xa(e,t,o)}}function ao(){Po.dispatchEvent(new Event("change"))}async function xa(e,t,n){if(/\/\.\.?(?:[/?]|$)/.test(t))throw new jn(400,
'A browser cannot ask for the names "." and "..".');let o=new Headers({Accept:"application/json"}),s=Sa();s&&o.set("Authorization",`Bearer ${s}`),e==="GET"?ah(o):(o.set("Content-Type","application/jso\
n"),Ye.csrf_token&&o.set("X-CSRF-TOKEN",Ye.csrf_token));let r=e==="GET"?"":" The change may have been made: look before you try again.",a;try{a=await fetch(new URL(t,au),{...n,method:e,headers:o})}catch{
throw new jn(0,`The node does not answer.${r}`)}let i=await a.json().catch(()=>{});if(a.ok&&(i!==void 0||a.status===204))return i;[401,403].includes(a.status)&&t!=="session"&&Po.dispatchEvent(new Event(
"refused"));let c=i?.message??`The answer (${a.status}) is not one of pogod's.`,f=r&&a.status>=500?`${String(c).replace(/\.$/,"")}.${r}`:c;throw new jn(a.status,i?.detail??f,i?.count)}function ah(e){let t=`${lu(
16)}-${lu(8)}`;e.set("traceparent",`00-${t}-00`),e.set("sentry-trace",`${t}-0`)}function lu(e){return Array.from(crypto.getRandomValues(new Uint8Array(e)),t=>t.toString(16).padStart(2,"0")).join("")}var Br="";
function Sa(){try{return localStorage.getItem(ka)??Br}catch{return Br}}function Ta(e){Br="";try{e?localStorage.setItem(ka,e):localStorage.removeItem(ka)}catch{Br=e}}async function Oa(){let e=Sa();try{
Ye=await Nn("session")}catch(t){if(rt(t).status!==401||!e)throw t;Sa()===e&&Ta(""),Ye=await Nn("session")}return Ye}async function iu(e){let t=await $e("POST","session",e);Ta(t.secret)}async function cu(){
try{await $e("DELETE","session")}finally{Ta("")}}function N(e,t={}){return le(`#/${e}`,t)}function Be({queue:e,id:t}){return N("job",{queue:e,id:t})}function Ma(){let[,e="",t=""]=/^#\/([^?]*)\??(.*)$/.exec(location.hash)??[];return{view:e,params:Object.
fromEntries(new URLSearchParams(t))}}function ye(e){let{view:t,params:n}=Ma();return N(t,{...n,...e})}function io(e){location.hash=e}function Co(e){location.replace(e)}function uu(){let[e,t]=j(Ma);return It(
()=>{let n=()=>t(Ma());return addEventListener("hashchange",n),n(),()=>removeEventListener("hashchange",n)},[]),e}function Ks(e){let t;return()=>t??=e()}var ih=Ks(()=>new Intl.NumberFormat("en")),ch=Ks(()=>new Intl.NumberFormat("en",{notation:"compact",maximumSignificantDigits:3})),fu=Ks(()=>new Intl.DateTimeFormat(
"en-GB",{day:"numeric",month:"short",hour:"2-digit",minute:"2-digit",second:"2-digit",timeZoneName:"short"})),uh=Ks(()=>new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit"})),fh=Ks(()=>new Intl.
DateTimeFormat("en-GB",{weekday:"short",day:"numeric"})),de="\u2013",M=e=>ih().format(e),zn=e=>ch().format(e);function nt(e){return e===null?de:e>0&&e<.01?"<0.01":e>=100?M(Math.round(e)):String(Number(
e.toFixed(e>=10?1:2)))}function W(e,t,n=`${t}s`){return`${M(e)} ${e===1?t:n}`}function Yt(e){let t=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4);return`${nt(e/1024**t)} ${["B","KiB","MiB","GiB",
"TiB"][t]}`}function Eo(e){return e>0&&e<.01?"<1%":`${Math.floor(e*100+1e-9)}%`}function ae(e){return e===null?de:e<.001?"<1 ms":e<.9995?`${nt(Math.round(e*1e4)/10)} ms`:e<59.95?`${nt(Math.round(e*10)/
10)} s`:Oe(Math.round(e))}function Oe(e){let t=Math.max(Math.floor(e),0),n=(o,s,r,a)=>{let i=Math.floor(t%o/r);return`${Math.floor(t/o)} ${s}${i&&t<10*o?` ${i} ${a}`:""}`};return t<60?`${t} s`:t<3600?
n(60,"min",1,"s"):t<86400?n(3600,"h",60,"min"):n(86400,"d",3600,"h")}var Pa=0;function du(e){let t=Date.parse(e)-Date.now();Math.abs(t-Pa)>3e3&&(Pa=t)}var lt=()=>(Date.now()+Pa)/1e3,E=e=>Date.parse(e)/
1e3,at=e=>Oe(lt()-E(e));function Un(e){let t=lt()-E(e);return Math.abs(t)<1?t>0?"just now":"now":t>0?`${Oe(t).split(" ",2).join(" ")} ago`:`in ${Oe(t>-60?-t:Math.floor(-t/60)*60)}`}var jr=()=>fu().formatToParts().
find(({type:e})=>e==="timeZoneName")?.value??"",Se=e=>fu().format(e*1e3),Ys=e=>uh().format(e*1e3),pu=e=>fh().format(e*1e3);function Me(e){let t=/^(?!pogo)[a-z]+[ ,]/.test(e)?e[0].toUpperCase()+e.slice(
1):e;return/[.!?]$/.test(t)||!t?t:`${t}.`}function An(e){return e.split(`
`,1)[0].replace(/^Laravel: /,"").replace(/ in \/\S*\/(?=[^/\s]+:(?:\d+|‹…›)$)/," in ")}function us(e){return An(e).replace(/^(?:\w+\\)+(?=\w+(?:: | in |$))/,"")}var xt={ready:"Ready",delayed:"De\
layed",reserved:"Running",failed:"Failed",completed:"Completed"};var dh=1e4,ph=350,Ca=!1,Ea=0,Zs=()=>history.state??{};function zr(e){history.replaceState({...Zs(),...e},"")}function mu(e,t){let n=ue(null),o=ue(t);return xe(()=>(o.current!==t&&(n.current?.contains(
document.activeElement)||n.current?.focus({preventScroll:!0}),scrollTo(0,0)),o.current=t,Zs().top===void 0?void 0:mh(Zs())),[e]),n}function mh({top:e=0,link:t}){let n=new AbortController,o=new ResizeObserver(
a),s=setTimeout(r,dh);function r(){Ca=!1,clearTimeout(s),o.disconnect(),n.abort()}function a(){scrollTo(0,e);let c=[...document.querySelector("main")?.getElementsByTagName("a")??[]].find(({hash:f})=>f===
t);c?.focus({preventScroll:!0}),scrollY>=e-1&&(c||!t)&&r()}Ca=!0;for(let i of["wheel","pointerdown","keydown"])addEventListener(i,r,{signal:n.signal,passive:!0});return o.observe(document.body),r}function $h({
target:e}){let t=e instanceof Element?e.closest("a"):null;t&&zr({top:scrollY,link:t.closest("main")?t.hash:void 0})}function hh(){clearTimeout(Ea),Ca||(Ea=setTimeout(()=>zr({top:scrollY,link:void 0}),
ph))}history.scrollRestoration="manual";addEventListener("click",$h);addEventListener("scroll",hh,{passive:!0});addEventListener("popstate",()=>clearTimeout(Ea));var ge=2e3,Te=5e3,Ve=15e3;function Na(e,t){let n=new AbortController,o=0;async function s(i){clearTimeout(o),n.abort();let{signal:c}=n=new AbortController;(i||!document.hidden)&&await e(c,i),c.aborted||
(o=setTimeout(s,t,!1))}let r=()=>s(!0),a=()=>document.hidden||s(!1);return Po.addEventListener("change",r),document.addEventListener("visibilitychange",a),s(!0),()=>{clearTimeout(o),n.abort(),Po.removeEventListener(
"change",r),document.removeEventListener("visibilitychange",a)}}var gh=0;function Aa(e){xe(()=>{let t=n=>document.querySelector("main")?.setAttribute("aria-busy",String((gh+=n)>0));return t(Number(e)),
()=>t(-Number(e))},[e])}function B(e,t){let[n,o]=j({});return Aa(e!==""&&n.path!==e),xe(()=>{if(e)return Na(async s=>{try{let r=await Nn(e,s);s.aborted||o({path:e,data:r})}catch(r){if(s.aborted)return;
let a=rt(r);o(i=>({path:e,data:i.path===e?i.data:void 0,problem:a}))}},t)},[e,t]),e?n:{}}function $u(){let[,e]=j(0);xe(()=>{let t=setInterval(()=>document.hidden||e(n=>n+1),1e3);return()=>clearInterval(
t)},[])}var gu=function(e,t,n,o){var s;t[0]=0;for(var r=1;r<t.length;r++){var a=t[r++],i=t[r]?(t[0]|=a?1:2,n[t[r++]]):t[++r];a===3?o[0]=i:a===4?o[1]=Object.assign(o[1]||{},i):a===5?(o[1]=o[1]||{})[t[++r]]=i:a===
6?o[1][t[++r]]+=i+"":a?(s=e.apply(i,gu(e,i,n,["",null])),o.push(s),i[0]?t[0]|=2:(t[r-2]=0,t[r]=s)):o.push(i)}return o},hu=new Map;function bu(e){var t=hu.get(this);return t||(t=new Map,hu.set(this,t)),
(t=gu(this,t.get(e)||(t.set(e,t=(function(n){for(var o,s,r=1,a="",i="",c=[0],f=function(h){r===1&&(h||(a=a.replace(/^\s*\n\s*|\s*\n\s*$/g,"")))?c.push(0,h,a):r===3&&(h||a)?(c.push(3,h,a),r=2):r===2&&a===
"..."&&h?c.push(4,h,0):r===2&&a&&!h?c.push(5,0,!0,a):r>=5&&((a||!h&&r===5)&&(c.push(r,0,a,s),r=6),h&&(c.push(r,h,0,s),r=6)),a=""},d=0;d<n.length;d++){d&&(r===1&&f(),f(d));for(var m=0;m<n[d].length;m++)
o=n[d][m],r===1?o==="<"?(f(),c=[c],r=3):a+=o:r===4?a==="--"&&o===">"?(r=1,a=""):a=o+a[0]:i?o===i?i="":a+=o:o==='"'||o==="'"?i=o:o===">"?(f(),r=1):r&&(o==="="?(r=5,s=a,a=""):o==="/"&&(r<5||n[d][m+1]===
">")?(f(),r===3&&(c=c[0]),r=c,(c=c[0]).push(2,0,r),r=0):o===" "||o==="	"||o===`
`||o==="\r"?(f(),r=2):a+=o),r===3&&a==="!--"&&(r=4,c=c[0])}return f(),c})(e)),t),arguments,[])).length>1?t:t[0]}var l=bu.bind(Bc);var bh={overview:"M1.5 8.5h3l2-5.5 3 10 2-4.5h3",pages:"M2 3h12v10H2zM2 6h12M4.25 4.5h.01",queues:"M2.5 4h11M2.5 8h8M2.5 12h5",jobs:"M2.5 3.5h11v9h-11zM5.5 8l2 2 3-4",names:"M2.5 2.5h5l6 6-5 5-6-6zM5.\
5 5.5h.01",batches:"M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3",schedules:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3l2 1.5",locks:"M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 015 0v2M8 9.75v1",workers:"M4 4h8v8H4zM\
6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5",channels:"M8 8h.01M5.5 5.5a3.5 3.5 0 000 5M10.5 5.5a3.5 3.5 0 010 5M3.4 3.4a6.5 6.5 0 000 9.2M12.6 3.4a6.5 6.5 0 01\
0 9.2",cluster:"M2.5 2.5h11v4.5h-11zM2.5 9h11v4.5h-11zM5 4.75h.01M5 11.25h.01",good:"M8 2a6 6 0 100 12A6 6 0 008 2zM5.5 8.2l1.8 1.8 3.2-3.8",warn:"M8 2.2l6.3 11H1.7zM8 6.5v3M8 11.4h.01",bad:"M8 2a6 6 \
0 100 12A6 6 0 008 2zM8 5v3.5M8 10.8h.01",calm:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 7.5V11M8 5.2h.01",close:"M4.5 4.5l7 7M11.5 4.5l-7 7",delete:"M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.5 9h6l.5-9",theme:"M8 2a\
6 6 0 100 12A6 6 0 008 2zM8 2v12M8 6l3-3M8 9.5l5-5M8 13l5.8-5.8"};function zt({name:e}){return l`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${bh[e]} /></svg>`}var Ur=()=>{},_u=()=>{};function Vn(e){_u({content:e})}function co(e){Ur(e)}function wu(){let[e,t]=j(void 0),[n,o]=j(void 0),s=ue(null);[Ur,_u]=[t,o],It(()=>{let i=e&&!e.bad?setTimeout(t,8e3,void 0):0;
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
		</div>`}function Je({verb:e,of:t,act:n,ask:o,style:s,children:r}){let[a,i]=j(!1);if(!We())return null;async function c(){i(!0);try{Ur(await n())}catch(m){Ur({text:Me(rt(m).message),bad:!0})}i(!1),ao()}
let f=m=>l`<h2 id="question">${o?.[0]}</h2>
		<p>${o?.[1]}</p>
		<div class="actions">
			<button onClick=${m}>${o?.[2]??"Keep it"}</button>
			<button class=${s==="primary"?s:"danger"} onClick=${()=>(m(),c())}>${e}</button>
		</div>`,d=o?()=>Vn(f):c;return l`<button class=${s} aria-label=${t&&`${e} ${t}`} title=${r?e:void 0}
			aria-disabled=${a} onClick=${a?void 0:d}>
		${r??e}
	</button>`}function Xs({kind:e,name:t,paused:n,style:o}){return l`<${Je} verb=${n?"Resume":"Pause"} of=${t} act=${async()=>(await $e("POST",oe(e,t,n?"resume":"pause")),{text:n?`Resumed ${t}.`:`Paused\
 ${t}. What runs now will finish.`})} style=${o} />`}var bn,vu=0;function er(e){let{left:t,top:n}=e.getBoundingClientRect();return{left:t,top:n,inPage:n+scrollY}}function ds(e){return e?matchMedia("(hover: hover)").matches&&e.matches(":hover")||Ra(e)>0||
!!e.querySelector(":focus-visible"):!1}function Ra(e){return bn&&e?.contains(bn.row)?bn.row.sectionRowIndex+1:0}function ku(){if(!bn?.row.isConnected||Math.abs(er(bn.row).inPage-bn.spot.inPage)<1)return;
let{style:e}=document.body,t=er(bn.row).inPage-bn.spot.top;t<0?e.paddingTop=`${(parseFloat(e.paddingTop)||0)-t}px`:e.minHeight=`${t+innerHeight}px`,scrollTo(scrollX,Math.max(t,0)),fs(bn.row)}function fs(e){
bn=e?{row:e,spot:er(e)}:void 0,e||(document.body.style.paddingTop="")}function yu({target:e}){clearTimeout(vu),fs(e instanceof Element?e.closest("tbody tr"):null)}function _h({relatedTarget:e,pointerType:t}){
e||(vu=setTimeout(fs,t==="mouse"?0:3e3))}function xu(){addEventListener("pointerover",yu),addEventListener("pointermove",yu),addEventListener("pointerout",_h),addEventListener("scroll",()=>fs(bn?.row),
{passive:!0}),addEventListener("keydown",()=>fs()),addEventListener("hashchange",()=>{fs(),document.body.style.minHeight=""})}var Ou=500,Mu=24,wh=4,Su=new WeakMap,tr={at:-1/0,x:0,y:0,onButton:!1};function yh(e){let{detail:t,timeStamp:n,clientX:o,clientY:s,target:r}=e;if(t===0)return;let a=t>1||n-tr.at<Ou&&Math.hypot(o-tr.x,s-
tr.y)<Mu,i=r instanceof Element&&!!r.closest("button");a&&(i||tr.onButton)?Pu(e):tr={at:n,x:o,y:s,onButton:i}}function vh(e){e.repeat&&e.key==="Enter"&&!(e.target instanceof HTMLTextAreaElement)&&Pu(e)}
function Pu(e){e.preventDefault(),e.stopPropagation()}function Tu(){ku();let e=[...document.querySelectorAll("button")].filter(t=>{let n=Su.get(t),o={...er(t),label:`${t.ariaLabel} ${t.textContent}`};
if(Su.set(t,o),o.top>innerHeight||o.top<-Mu)return!1;if(n?.label!==o.label)return!0;let s=r=>Math.abs(o[r]-n[r])>wh;return s("left")||s("top")&&s("inPage")});for(let t of e)t.animate({pointerEvents:["\
none","none"]},Ou)}function Cu(){xu(),document.addEventListener("click",yh,{capture:!0}),document.addEventListener("keydown",vh,{capture:!0}),new MutationObserver(Tu).observe(document.body,{subtree:!0,
childList:!0,characterData:!0}),new ResizeObserver(()=>requestAnimationFrame(Tu)).observe(document.body)}function be({title:e,above:t,badge:n,children:o}){return It(()=>{document.title=`${e} \xB7 ${Ye.application?.name??"pogod"}`},[e]),l`<header class="heading">
		<div class="title">
			${t&&l`<a class="above" href=${t[1]}>${t[0]}</a>`}
			<div><h1><bdi>${e}</bdi></h1>${n}</div>
		</div>
		<div class="actions">${o}</div>
	</header>`}function L({title:e,aside:t,children:n}){return l`<section class="card">
		${e&&l`<header><h2>${e}</h2><div class="aside">${t}</div></header>`} ${n}
	</section>`}function Ee({label:e,value:t,note:n,href:o,tone:s}){return l`<${o?"a":"div"} class="figure" href=${o}>
		<span class="label">${e}</span>
		<span class="value ${s??""}">${t}</span>
		<span class="note">${n}</span>
	<//>`}function fe({tone:e="calm",children:t}){return l`<span class="badge ${e}">${t}</span>`}function se({title:e,children:t}){return l`<div class="empty"><strong>${e}</strong><p>${t}</p></div>`}function V({
tone:e,children:t}){return l`<div class="callout ${e}"><${zt} name=${e} /><div>${t}</div></div>`}function ne({of:e}){return e.problem?l`<${V} tone="bad">${Me(e.problem.message)}<//>`:l`<div class="loading"></div>`}
function ie({at:e}){return e?l`<time datetime=${e} title=${Se(E(e))}>${Un(e)}</time>`:de}function ot({name:e}){let t=/^[\w\\]+$/.test(e)?e.lastIndexOf("\\")+1:0;return l`<bdi><span class="namespace">${e.
slice(0,t)}</span>${e.slice(t)}</bdi>`}function Eu({tags:e}){return e.map(t=>l`<a class="tag" href=${N("jobs",{tag:t})}>${t}</a>`)}function _n({n:e,href:t,label:n,tone:o}){return e===0?l`<span class="faint">0</span>`:
l`<a class="count ${o??""}" href=${t} aria-label="${M(e)} ${n}">${M(e)}</a>`}function Zt({rows:e}){let t=e.filter(([,n])=>n||n===0);return l`<dl class="facts">${t.map(([n,o])=>l`<dt>${n}</dt><dd>${o}</dd>`)}</dl>`}
function No({label:e,children:t}){return l`<pre tabindex="0" role="group" aria-label=${e}>${t}</pre>`}function Rn({label:e,options:t,param:n,value:o}){return l`<div class="choice" role="group" aria-label=${e}>
		${t.map(([s,r])=>l`
			<a href=${ye({[n]:s,from:""})} aria-current=${s===o}>${r}</a>
		`)}
	</div>`}function St({label:e,param:t="match",page:n="from",value:o=""}){let[s,r]=j(o),a=ue(0);It(()=>r(c=>c.trim()===o?c:o),[o]),xe(()=>()=>clearTimeout(a.current),[]);function i({currentTarget:{value:c}}){
r(c),clearTimeout(a.current);let f=Object.fromEntries([n].flat().map(d=>[d,""]));a.current=setTimeout(()=>Co(ye({[t]:c.trim(),...f})),150)}return l`<input type="search" aria-label=${e} placeholder=${e} value=${s} onInput=${i} />`}
function ps(e,t=""){return e.toLowerCase().includes(t.toLowerCase())}function Ao(e){try{return e(localStorage)??null}catch{return null}}var qa=new URL("icon.svg",import.meta.url).href,kh=new Map([["pages","pages"],["schedules","schedules"],["locks","locks"],["channels","websockets"]]);function Nu({entry:e,overview:t,away:n,onSignOut:o}){
let s=ue(null);xe(()=>{let m=s.current?.querySelector("[aria-current]");s.current?.scrollTo((m?.offsetLeft??0)-100,0)},[e,!t]);let r=t?.troubled_tasks?.total??0,a=[["","Overview"],["pages","Pages",t?.
pages.failing,"failed lately"],["queues","Queues"],["jobs","Jobs",t?.jobs.failed,"failed"],["names","Job classes"],["batches","Batches"],["schedules","Schedules",t&&t.schedules.failing_total+r,"failin\
g"],["locks","Locks"],["workers","Workers"],["channels","Channels"],["cluster","Cluster",t?.nodes.down.length,"down"]],{application:i}=Ye,c=a.filter(([m,,h])=>m===e||h||xh(m,t)),f=Ye.name==="anyone"?t?.
node.mode:Ye.name,d=()=>cu().then(o,o);return l`<nav class="navigation" aria-label="Views">
		<a class="brand" href=${N("")}>
			<img src=${qa} alt="" width="24" height="24" />
			<span>${i?.name??"pogod"}</span>
		</a>
		<ul ref=${s}>
			${c.map(([m,h,$,y])=>l`<li>
				<a href=${N(m)} aria-current=${m===e?"page":void 0}>
					<${zt} name=${m||"overview"} />
					${h}
					${!!$&&l`<span class="wrong">${zn($)}<span class="unseen"> ${y}</span></span>`}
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
			<${Sh} />
		</div>
	</nav>`}function xh(e,t){if(e==="batches")return!!Ye.batches;let n=kh.get(e);return!n||!!t?.uses[n]}var La="pogod theme",Fa=matchMedia("(prefers-color-scheme: dark)");function Au(e){document.documentElement.
dataset.theme=e??(Fa.matches?"dark":"light"),dispatchEvent(new Event("theme"))}var Ru=()=>Au(Ao(e=>e.getItem(La)));Fa.addEventListener("change",Ru);Ru();function Sh(){let[,e]=j(""),t=document.documentElement.
dataset.theme==="dark"?"light":"dark";function n(){let o=t==="dark"===Fa.matches;Ao(s=>o?s.removeItem(La):s.setItem(La,t)),Au(t),e(t)}return l`<button class="plain" aria-label="Use ${t} colours" title="Use ${t} colours" onClick=${n}>
		<${zt} name="theme" />
	</button>`}function _e({label:e,columns:t,rows:n,id:o,order:s}){let r=t.filter(w=>w!==!1),a=ue(null),i=ue([]),c=n.map(w=>[o(w),w]),f=new Map(c),d=i.current.slice(0,Ra(a.current)).filter(([w])=>!f.has(w)),m=new Map(
i.current.map(([w],k)=>[w,k])),h=([w])=>m.get(w)??m.size,$=ds(a.current)?[...c,...d].sort((w,k)=>h(w)-h(k)):c;i.current=$;let y=r.map(w=>l`
		<th scope="col" class=${w.style} aria-sort=${w.order&&w.order===s?"descending":void 0}>
			${w.order?l`<a href=${ye({order:w.order})}>${w.title}</a>`:l`<span>${w.title}</span>`}
		</th>
	`);return l`<table aria-label=${e}>
		<thead>
			<tr>${y}</tr>
		</thead>
		<tbody ref=${a}>
			${$.map(([w,k])=>l`<tr key=${w} class=${f.has(w)?void 0:"left"}>
				${r.map(T=>l`<td class=${T.style}>${T.cell(k)}</td>`)}
			</tr>`)}
		</tbody>
	</table>`}var it=50;function Ct(e){return/^\d{1,9}$/.test(e.from??"")?Number(e.from):0}function Et({from:e,total:t,param:n="from",size:o=it}){if(t<=o&&e===0)return null;let s=Math.min(e+o,t);return l`<footer>
		<span>${M(Math.min(e+1,s))} to ${M(s)} of ${M(t)}</span>
		<div class="actions">
			${e>0&&l`
				<a class="button" href=${ye({[n]:Math.max(e-o,0)||""})}>Previous</a>
			`}
			${s<t&&l`<a class="button" href=${ye({[n]:s})}>Next</a>`}
		</div>
	</footer>`}function Lu({cancelled_at:e,finished_at:t,pending:n,failed:o}){return e?["Cancelled","warn"]:o>0&&n<=o?["Failed","bad"]:t?["Finished","good"]:["Running","accent"]}function Th({batch:{id:e,name:t,cancelled_at:n,
finished_at:o}}){let s=async()=>(await $e("POST",oe("batches",e,"cancel")),{text:"Cancelled the batch."}),r=[`Cancel the batch ${t||e}?`,"Its jobs still start, and can see that it is cancelled."];return!n&&
!o&&l`
		<${Je} verb="Cancel" of="the batch ${t||e}" style="small" act=${s} ask=${r} />
	`}function qu({params:e}){let t=B(Ye.batches?le("batches",{match:e.match,cursor:e.from}):"",Te),{batches:n,next_cursor:o}=t.data??{},s=[{title:"Batch",cell:a=>l`<div class="with-badge">
				<a class="row" href=${N("jobs",{tag:a.tag})}>${a.name||a.id}</a>
				<${fe} tone=${Lu(a)[1]}>${Lu(a)[0]}<//>
			</div>`},{title:"Progress",style:"w11 medium",cell:a=>l`<progress aria-label="Progress" max="100" value=${a.progress}></progress>`},{title:"Completed",style:"number w8",cell:a=>`${M(a.total-a.pending)}\
 of ${M(a.total)}`},{title:"Failed",style:"number w5",cell:a=>l`<${_n} n=${a.failed} tone="bad" label="failed"
				href=${N("jobs",{state:"failed",tag:a.tag})} />`},{title:"Created",style:"number w8 small muted",cell:a=>l`<${ie} at=${a.created_at} />`},We()&&{title:"Actions",style:"buttons w7 small",cell:a=>l`<${Th} batch=${a} />`}];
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
		<//>`}var Jn=e=>e.name||e.id;function ms(){let{data:e}=B("nodes",Ve*4);return t=>e?.nodes.find(n=>n.id===t)?.name||t}function Fu(){let e=B("nodes",ge),t=e.data?.nodes;return l`<${be} title="Cluster" />
		${t?l`
			<${Oh} nodes=${t} />
			<div class="nodes">${t.map(n=>l`<${Ph} key=${n.id} node=${n} />`)}</div>
		`:l`<${ne} of=${e} />`}`}function Oh({nodes:e}){let t=e.filter(a=>a.voter),n=e.filter(a=>!a.up).map(Jn),o=t.filter(a=>a.up).length-(Math.floor(t.length/2)+1);if(e.length===1)return l`<${V} tone="calm">
			<b>One node.</b> With three, any one may fail. <code>pogod cluster init</code> is the first step.
		<//>`;let s=n.length?`${n.join(", ")} ${n.length>1?"are":"is"} down.`:`All ${e.length} nodes are up.`;if(o<0||!e.some(a=>a.leader))return l`<${V} tone="bad">
			<b>${s}</b> There is no leader, and nothing can change until most voting nodes reach each other.
		<//>`;let r=o?`${W(o,n.length?"more voting node":"voting node")} may fail.`:"It stops if a further voting node fails.";return l`<${V} tone=${n.length?"warn":"good"}>
		<b>${s}</b> ${n.length>0&&"The cluster goes on. "}${r}
	<//>`}var Da=(e,t)=>l`<span class=${e?"bad":""}>${t}</span>`;function Mh(e){return e===null?de:Da(Math.abs(e)>=1e3,Math.abs(e)<1?"in step":`${ae(Math.abs(e)/1e3)} ${e>0?"ahead":"behind"}`)}function Ph({
node:e}){let{report:t,up:n}=e,o=e.leader?"Leader":e.voter?"Follower":"No vote",s=l`<${fe} tone=${n?e.leader?"accent":"calm":"bad"}>${n?o:"Down"}<//>`,r=t?.storage,a=[["Last heard",!n&&l`<${ie} at=${e.
last_heard_at} />`],["Behind by",e.lag?W(e.lag,"change"):"nothing"],["Clock",n&&Mh(e.clock_offset_ms)],["Round trip",n&&!e.self&&ae(e.round_trip_ms/1e3)],["Free disk",r&&Da(r.low_space,Yt(r.disk_free_bytes))],
["Data and log",r&&`${Yt(r.file_bytes)} and ${Yt(r.log_bytes)}`],["A write takes",r&&Da(r.slow,r.sync_median_ms?ae(r.sync_median_ms/1e3):de)],["WebSockets",t?.hub&&M(t.hub.connections)],["Up for",t&&at(
t.started_at)],["Version",t?.version],["Address",e.address],["Id",l`<code>${e.id}</code>`]];return l`<${L} title=${l`${Jn(e)} ${s}`} aside=${e.self&&"shows this page"}>
		${t?.notes.map(i=>l`<${V} tone="warn">${Me(i)}<//>`)}
		${n&&e.error&&l`<${V} tone="warn">${Me(e.error)}<//>`}
		<${Zt} rows=${a} />
	<//>`}function Ch({effect:e,key:t,app:n,subject:o,node:s}){let r=[`node ${Jn(s)}`,`app ${n}`,o].filter(Boolean).join(" \xB7 ");return l`<p class="remark">${Me(e)} ${t&&l`Raise <code>${t}</code>.`}</p>
		<p class="muted"><bdi>${r}</bdi></p>`}var Eh=[{title:"What happened",cell:Ch},{title:"Times",style:"number w6",cell:e=>M(e.count)},{title:"Last",style:"w7 small",cell:e=>l`<${ie} at=${e.last_at} />`}];
function Du(){let{data:e}=B("nodes",Te),t=(e?.nodes??[]).flatMap(n=>(n.report?.hub?.limits??[]).map(o=>({...o,node:n}))).sort((n,o)=>Date.parse(o.last_at)-Date.parse(n.last_at));return t.length>0&&l`<${L} title="Limits reached" aside="since each node started">
		<${_e} label="Limits reached" columns=${Eh} rows=${t}
			id=${n=>`${n.node.id} ${n.name}`} />
	<//>`}var Nh=[{title:"Channel",cell:({name:e})=>l`<bdi title=${e}>${e}</bdi>`},{title:"Kind",style:"w7 small muted",cell:({kind:e})=>e},{title:"Users",style:"number w6 small",cell:({users:e})=>e===null?l`<span class="faint">${de}</span>`:
M(e)},{title:"Subscribers",style:"number w7",cell:({subscribers:e})=>M(e)}];function Iu({params:e}){let t=B("apps",Te),n=t.data?.apps??[],o=n.find(({id:d})=>d===e.app)??n.at(0),s=B(o?le(oe("apps",o.id,
"channels"),{match:e.match,limit:100}):"",Te),{channels:r,total:a=0,unanswered:i=[]}=s.data??{},c=e.match?"No channel has such a name":"No channel has a subscriber",f=o&&l`
		<${L} title=${o.id} aside="${W(o.connections,"connection")} · ${W(o.channels,"channel")}">
			${!r&&l`<${ne} of=${s} />`}
			${r?.length===0&&l`<${se} title=${c}>
				A channel shows here while a browser is subscribed to it.
			<//>`}
			${!!r?.length&&l`
				<${_e} label="Channels" columns=${Nh} rows=${r}
					id=${d=>d.name} />
				${a>r.length&&l`<footer>
					The largest ${r.length} of ${M(a)}. Find others by their name.
				</footer>`}
			`}
		<//>
	`;return l`<${be} title="Channels">
			${o&&l`<${St} label="Find a channel" value=${e.match} />`}
			${n.length>1&&l`
				<${Rn} label="App" param="app" value=${o?.id} options=${n.map(({id:d})=>[d,d])} />
			`}
		<//>
		${!t.data&&l`<${ne} of=${t} />`}
		${t.data&&!o&&l`<${L}>
			<${se} title="No WebSocket app">
				Add a <code>[[websocket.app]]</code> to pogod.toml and restart the node.
				Browsers can then connect with any Pusher client.
			<//>
		<//>`}
		${i.length>0&&l`<${V} tone="warn">
			The sockets of ${i.join(", ")} are not counted.
		<//>`}
		${o&&l`<${Du} />`}
		${f}`}var Wu=e=>Bu(e,{lenient:!1}),Wa=e=>Bu(e,{lenient:!0});function Bu(e,{lenient:t}){if(!/^(?:[aOCE]:\d+:["{]|s:\d+:")/.test(e))return;let n=new Ia(e,t);try{let o=n.value(0);return n.atEnd()?o:void 0}catch(o){
if(o instanceof SyntaxError)return;throw o}}var Ah=new TextDecoder("utf-8",{ignoreBOM:!0}),Ia=class{#t;#a;#e=0;#l=!1;constructor(t,n){this.#a=n,this.#t=new TextEncoder().encode(t)}atEnd(){return this.#l||
this.#e===this.#t.length}value(t){let n=this.#r(2);if(t>64)throw new SyntaxError("too deep");switch(n){case"N;":return{kind:"literal",text:"null"};case"b:":return{kind:"literal",text:String(this.#o(";")===
"1")};case"i:":case"d:":return{kind:"literal",text:this.#o(";")};case"r:":case"R:":return{kind:"literal",text:`the same as value ${this.#o(";")}`};case"s:":return{kind:"string",text:this.#n('"','";')};case"\
E:":return{kind:"literal",text:this.#n('"','";').replace(":","::")};case"a:":{let o=this.#i(t);return{kind:o.every(([s],r)=>s===String(r))?"list":"object",text:"",members:o}}case"O:":return{kind:"obje\
ct",text:this.#n('"','":'),members:this.#i(t)};case"C:":return{kind:"object",text:this.#n('"','":'),members:[["data",{kind:"string",text:this.#n("{","}")}]]}}throw new SyntaxError("an unknown type")}#i(t){
let n=this.#c();this.#s("{");let o=[],s="\u2026";try{for(;o.length<n;){if(s=this.#u(t+1),o.push([s,this.value(t+1)]),this.#l)return o;s="\u2026"}this.#s("}")}catch(r){if(!this.#a||!(r instanceof SyntaxError))
throw r;this.#l=!0,o.push([s,{kind:"literal",text:"cut off"}])}return o}#u(t){let{text:n}=this.value(t);return n.startsWith("\0")?n.slice(n.lastIndexOf("\0")+1):n}#n(t,n){let o=this.#c();this.#s(t);let s=this.#r(
o);return this.#s(n),s}#c(){let t=this.#o(":");if(!/^\d{1,9}$/.test(t))throw new SyntaxError("no length");return Number(t)}#o(t){let n=this.#r(this.#t.indexOf(t.charCodeAt(0),this.#e)-this.#e);return this.#e++,
n}#s(t){if(this.#r(t.length)!==t)throw new SyntaxError(`no ${t}`)}#r(t){if(t<0||this.#e+t>this.#t.length)throw new SyntaxError("cut off");return Ah.decode(this.#t.subarray(this.#e,this.#e+=t))}};var Hu="passw(?:or)?d|passphrase|(?<![a-z])(?:pass|pwd|otp|pin|cv[cv])(?![a-z])|secret|token|credential|authorization|cookie|signature|(?:api|access|private)[-_ ]?key|card[-_ ]?number",Rh=new RegExp(Hu,
"i"),Lh=new RegExp(`(?:${Hu})[\\w-]{0,32}\\\\*["']?\\s?[=:;]|\\bBearer (?=\\S{16})|://[^/:@\\s]{0,128}:(?=[^/@\\s]{1,256}@)`,"i"),Jr="\u2022\u2022\u2022\u2022\u2022\u2022",or=e=>Rh.test(e);function Gr(e){
let t=Lh.exec(e);return t?e.slice(0,t.index+t[0].length)+Jr:e}function uo(e){return ju(e)??Wu(e)??{kind:"string",text:e}}function Qr(e){return ju(`[${e}]`)?.members?.[0]?.[1]??{kind:"string",text:e}}var sr=e=>/^\{"pogodEncrypted":"[^"]*"\}$/.
test(e);function Vr(e){return e.kind==="string"?uo(e.text):e}function ju(e){if(!/^\s*[[{]/.test(e))return;function t(n,o,s){return typeof o=="string"?{kind:"string",text:o}:typeof o!="object"||o===null?
{kind:"literal",text:s?.source??String(o)}:{kind:Array.isArray(o)?"list":"object",text:"",members:Object.entries(o)}}try{return JSON.parse(e,t)}catch{return}}function Gn(e,t){return e?.members?.find(([
n])=>n===t)?.[1]}var zu=/^\{"uuid":.{0,1000}?,"maxTries":(\d+),/;function Uu({payload:e,attempts:t,max_attempts:n=0}){let o=zu.exec(e)?.[1];return n===Number(o)+1&&t<n?n-1:n}var Ba=e=>zu.test(e);function $s(e){
if(!e.members)return Gr(e.text.slice(0,400)).slice(0,200);let t=e.members.filter(([,n])=>n.text!=="null");return Vu(t,0).slice(0,200)}function Vu(e,t){return e.slice(0,8).map(([o,s])=>or(o)?`${o}: ${Jr}`:
/^\d+$/.test(o)?nr(Vr(s),t):`${o}: ${nr(Vr(s),t)}`).join(", ")+(e.length>8?", \u2026":"")}function nr(e,t=0){let n=a=>a.slice(a.lastIndexOf("\\")+1);if(!e.members)return Gr(e.text.slice(0,400)).slice(
0,80);let[o,s]=[Gn(e,"class"),Gn(e,"id")];if(e.text.endsWith("\\ModelIdentifier")&&o&&s)return`${n(o.text)} ${nr(s,t)}`;if(e.text)return n(e.text);let r=t<2?Vu(e.members,t+1):"\u2026";return e.kind===
"list"?`[${r}]`:`{${r}}`}var qh=10*365*86400;function rr({awaits:e,due_at:t,pushed_at:n}){return!!e&&e.kind!=="sleep"&&!!t&&E(t)-E(n)>=qh}function lr(e){return e.filter(t=>!t.ended_at||Xt(t)?!1:t.children?t.children.completed===
t.children.total:t.kind!=="signal"||t.timed_out)}var Fh=new Map([["step",/^(.*): try (\d+) of job \d+-\d+ failed$/s],["sleep",/^(.*): back-off (\d+) of job \d+-\d+$/s]]);function Xt({kind:e,name:t}){let n=Fh.
get(e)?.exec(t);return n?{step:n[1],number:Number(n[2])}:void 0}function Ju(e){let n=e.slice(0,5).map(({name:o})=>`\u201C${o}\u201D`);return e.length>5&&n.push(`${M(e.length-5)} more`),new Intl.ListFormat(
"en-GB").format(n)}var wn=e=>e.ended_at??e.started_at??"";function Gu(e,t){let n=Array.from({length:t.length+1},()=>[]);for(let o of[...e].sort((s,r)=>E(wn(s))-E(wn(r)))){let s=E(wn(o)),r=t.findIndex(
a=>o.ended_at?a>=s:a>s);n[r<0?t.length:r].push(o)}return n}var Qu=/(?<!\/views|\/lang)\/(?:vendor|pogod-packages|share\/php|share\/pogod)\/|^phar:/,Dh="var/cache/",Ih=/^(?!phar:)(.*)(?<!\/views|\/lang)\/(?:vendor|pogod-packages|var\/cache)\//,Kr=e=>/^[A-Z]:\\/.
test(e)?e.replaceAll("\\","/"):e;function Yu(e){let t=c=>c.map(({file:f})=>Kr(f)).filter(Boolean),n=e.flat().flatMap(Wh),o=c=>n.some(f=>c.startsWith(f)),s=e.flatMap(c=>c.filter(({within:f},d)=>f||d===
0)),r=t(s).filter(c=>!Qu.test(c)&&!o(c)),a=Bh(t(e.flat()))??Hh(r.filter(c=>c.includes("/"))),i=c=>a&&c.startsWith(`${a}/`)?c.slice(a.length+1):void 0;return{root:a,isOwn(c){let f=Kr(c),d=i(f);return d?
!Qu.test(`/${d}`)&&!d.startsWith(Dh)&&!o(f):r.includes(f)},shorten:c=>(i(Kr(c))??c).replace(/^.*\/share\/php\//,"")}}function Wh({file:e,within:t}){let n=/^Pogod\\(?:Laravel\\|Symfony\\)?([\w\\]+)(?:->|::)/.
exec(t)?.[1],o=`/src/${n?.replaceAll("\\","/")}.php`,s=Kr(e);return n&&s.endsWith(o)?[`${s.slice(0,-o.length)}/src/`]:[]}function Bh(e){let t=new Map;for(let n of e){let o=Ih.exec(n)?.[1];o&&t.set(o,(t.
get(o)??0)+1)}return[...t].sort((n,o)=>o[1]-n[1])[0]?.[0]}function Hh(e){let t=e.map(c=>/^.*\/releases\/[^/]+(?=\/)/.exec(c)?.[0]).find(Boolean);if(t)return t;let[n=[],...o]=e.map(c=>c.split("/").slice(
0,-1)),s=n.findIndex((c,f)=>o.some(d=>d[f]!==c)),r=s<0?n:n.slice(0,s),a=r.findLastIndex((c,f)=>f>1&&Ku(c)),i=[n,...o].some(c=>Ku(c[r.length]));return(a<0||i?r:r.slice(0,a)).join("/")}var Ku=e=>e==="ap\
p"||e==="src";var ja=String.raw`[\w\\\u0080-\uffff]+`,jh=/@anonymous[^\n]*?:\d+\$[\da-f]+/g,Yr="laravel-serializable-closure://",zh=String.raw`(?:/|[A-Z]:\\|phar://)(?=[^\n]*(?:\.php\b|\.phtml|/artisan:|/console:))[^\n]*`,
Xu=new RegExp(String.raw`^(.*)(?: in |\n)(${zh}|${Yr}.*):(\d+)$`,"s"),Uh=new RegExp(`^(${ja}(?:@anonymous)?)(?:: (.*))?$`,"s"),ef=`

Next `,Vh=new RegExp(`${ef}(?=${ja})`),tf=/^(?:\w+\\|\w*(?:Exception|Error)(?:@anonymous|:| in ))/;function nf(e){let t=e.replace(jh,"@anonymous"),[n="",o]=/^Laravel: (?:(.*?)\nCaused by these, from the first on:\n)?/s.
exec(t)??[],s=Jh(t.slice(n.length).trimEnd()).reverse().flatMap(Gh),r=o&&Ha(o);if(r&&r.name!==s[0].name&&s.unshift({...r,cut:!0}),!s.some(({frames:f})=>f.length>0))return;let{root:a,isOwn:i,shorten:c}=Yu(
s.map(({frames:f})=>f));return{root:a,chain:s.map(({message:f,frames:d,...m})=>({...m,message:a?f.replaceAll(` in ${a}/`," in "):f,frames:d.map((h,$)=>({...h,file:c(h.file),own:i(h.file)&&($===0||h.within!==
"{main}")}))}))}}function Jh(e){let t=[],n=!0;for(let o of e.split(Vh))(n||tf.test(o))&&t.push([]),t[t.length-1].push(o),n=/\nStack trace:|:\d+\n#0 |\.php:\d+$/.test(o)||Xu.test(o);return t.map(o=>o.join(
ef))}function Gh(e){let t=e.search(/\nStack trace:(?=\n|$)|(?<=:\d+)\n#0 /),n=t<0?e:e.slice(0,t),[,...o]=e.slice(n.length).split(/\n#\d+ /),s=n.replace(/(?<=:\d+)\n(?:S[a-z ]*|#\d*|\n[Next]*)(?:\.\.\.)?$/,
"").split(`
Caused by `),[r,...a]=s.map(Ha);if(r.frames.length===0&&!o.some(c=>/\.php\(\d+\): /.test(c)))return[{...Ha(n),cut:o.length>0}];let{frames:i}=r;for(let c of o){let f=i.at(-1)??{file:"",line:0,within:""};
if(c.startsWith("{main}"))return f.within||="{main}",[{...r,frames:i.map(Zu)},...a];let d=/^(?:\[internal function\]|(.+?)\((\d+)\)): (.*)$/s.exec(c);if(!d)break;let m={file:d[1]??"",line:Number(d[2]??
0),within:""},h=i.length===1&&m.file===f.file&&m.line===f.line;f.within=Qh(d[3]),h?Object.assign(f,m):i.push(m)}return[{...r,frames:i.map(Zu),cut:o.length>0},...a]}function Ha(e){let t=Xu.exec(e),n=t?.[2].
includes("...")&&!t[2].startsWith(Yr),[,o=e,s,r]=!n&&t||[],[,a="",i=a?"":o]=Uh.exec(o)??[];return{name:a,message:i,frames:s?[{file:s,line:Number(r),within:""}]:[],cut:!1}}function Qh(e){let t=/^(.*?(?:->|::))?[\w\\]*\{closure/.
exec(e.split(/\((?!\))/,1)[0]);return t?`${t[1]??""}{closure}`:e.includes("(")?`${e.split("(",1)[0]}()`:""}function Zu(e){if(!e.file.startsWith(Yr))return e;let t=e.line-1,n=e.file.slice(Yr.length).split(
`
`)[t-1]??"";return{file:"queued closure",line:t,within:n.trim()}}var of=({chain:e})=>e.flatMap(({frames:t})=>t).find(({own:t})=>t);function sf(e){let t=[];for(let[n,o]of e.entries())n>0&&!o.own&&!e[n-
1].own?t[t.length-1].push(o):t.push([o]);return t}var Kh=new RegExp(String.raw`^(?:(?:PHP )?Fatal error: +Uncaught |Next )?`+String.raw`(?=${ja}(?:@anonymous.*?)?(?::(?: .*)?$| in )`+String.raw`(?:(?!\nStack trace:)[^])*(?<=:\d+)\nStack trace:\n#0 )`,
"gm");function rf(e){let t=[...e.matchAll(Kh)],n=e.indexOf(`
Stack trace:
#0 `,t[0]?.index),o=t.filter(({index:i})=>i<n),s=o.find(([i])=>i),r=o.findLast(({index:i})=>i<(s?.index??n)&&tf.test(e.slice(i))),a=s&&s[0]!=="Next "?s:r??s??o.at(-1);return a?{output:e.slice(0,a.index),
exception:e.slice(a.index+a[0].length)}:{output:e,exception:""}}function af(e){let t=Uu(e),n=t&&!Ba(e.payload)?e.uncounted_attempts??0:0;return{spent:e.attempts-n,most:t,uncounted:n}}function Zr(e){let{spent:t,most:n,uncounted:o}=af(e);return n?o?`${t} of ${n}, an\
d ${o} that ${o===1?"does":"do"} not count`:`${t} of ${n}`:`${t}`}function cf(e){let{spent:t,most:n,uncounted:o}=af(e);return n?o?`${t}/${n} +${o}`:`${t}/${n}`:`${t}`}function uf({payload:e,backoff:t,
max_attempts:n}){let o=t??[];return Ba(e)&&o.length+1===n&&o.at(-1)===0?o.slice(0,-1):o}function ff({ended_at:e},t){let n=t.find(o=>o.started_at===e);return n?n.kind==="sleep"?"Went to sleep":"Began t\
o wait":"Postponed"}function df({ended_at:e},t){return lr(t).filter(o=>o.kind==="step"||o.kind==="children").findLast(o=>!!o.ended_at&&E(o.ended_at)<=E(e))}var Yh=new Map([["acked",["succeeded","good"]],
["failed",["failed","bad"]],["error",["threw an error","bad"]],["timed_out",["timed out","bad"]],["crashed",["crashed its process","bad"]],["released",["was released","warn"]],["unsettled",["ended wit\
hout completing the job","warn"]],["interrupted",["was interrupted","warn"]],["stopped",["was stopped","warn"]]]),hs=({outcome:e})=>Yh.get(e)??[e,"calm"];function Xr({history:e,reason:t,output:n}){let o=e.
at(-1);if(!o)return[];let s=!!o.reason&&t.startsWith(o.reason.slice(0,200));return e.with(-1,{...o,reason:s?t:o.reason,output:n||o.output})}function el(e,t,n=0){let o=e[t-1],s=o?o.attempt-+(o.outcome===
"postponed"):0;return Math.max(0,(e[t]?e[t].attempt-1:n)-s)}var lf=e=>e.includes(`
Stack trace:`);function gs(e){let{outcome:t,reason:n}=e,{output:o,exception:s}=rf(e.output),r=/ in (?!.* in ).*:\d+$/.exec(n)?.[0],a=n?!!r&&s.includes(`${r}
Stack trace:`):t==="released",i=s&&a&&!lf(n)?{reason:s,output:o}:{reason:n},c=t==="released"&&lf(i.reason);return{...e,...i,outcome:c?"error":t,kept:n}}function pf({history:e}){let t=e.at(-1);return t?
t.outcome==="postponed"?"Postponed until":`Backs off after attempt ${t.attempt}, until`:"Scheduled for"}function Ut({title:e,at:t,tone:n="calm",children:o}){return l`<li class="event-${n}">
		<header>
			<h3>${e}</h3>
			${t&&l`<span class="muted">${Se(E(t))} · <${ie} at=${t} /></span>`}
		</header>
		${o}
	</li>`}function tl({origin:e}){if(!e)return null;let{kind:t,name:n}=e;return t==="job"?l`by the job <a href=${Be(e)}>${n?l`<${ot} name=${n} />`:e.id}</a>`:t==="schedule"?l`by the schedule <a href=${N(
"schedule",{name:n})}>${n}</a>`:t==="api"&&!n?"through the API":l`${t==="api"?"through the API, by":`by the ${t}`} <code>${n}</code>`}function nl(e){let{data:t}=B(e?"jobs?state=reserved&limit=100":"",ge);return({id:n})=>t?.jobs.find(o=>o.id===n)?.progress}function Ln({of:e,running:t}){if(!e)return null;let{done:n,total:o,message:s}=e,
r=s&&l` · <bdi>${s}</bdi>`;if(o===void 0)return l`<div class="progress">
			${t&&l`<progress key="open" aria-label="Progress"></progress>`}
			<p><b>${nt(n)}</b> done${r}</p>
		</div>`;let a=n>=o?1:n/o;return l`<div class="progress ${t?"":"resting"}">
		<progress aria-label="Progress" value=${String(a)}></progress>
		<p><b>${Eo(a)}</b> · ${nt(n)} of ${nt(o)}${r}</p>
	</div>`}var Ro=(e="")=>/^remote\/(.+)$/s.exec(e)?.[1],bs=(e="")=>e.startsWith("offer/"),ol=(e="")=>/^(.{0,63}?\/work-[\da-f]{8}(?:-\d+s)?)\/\d+(?::|$)/s.exec(e)?.[1],mf="hears of it only at its next step or c\
all of touch(), and may finish its job first.",$f=`A remote worker without a supervisor ${mf}`;function za(e){return ol(e)?"Its supervisor kills its process, unless the job ends first.":`A remote work\
er ${mf}`}function sl({job:{queue:e,id:t},worker:n,inRow:o}){let s=async()=>(await $e("POST",oe("queues",e,"jobs",t,"free"),{worker:n}),{text:"Freed the job."}),r=ol(n)?"A worker that still lives is e\
nded only when its supervisor hears of this":"A worker that still lives is not stopped",a=l`Do this only if <b><bdi>${n}</bdi></b> has vanished. The attempt ends, and another
		worker can take the job. ${r}, so the job may run twice. Laravel counts
		the try, so it fails a job that has no try left.`;return l`<${Je} verb="Free job" of=${o?t:void 0} style=${o?"small":""} act=${s}
		ask=${[`Free job ${t}?`,a,"Cancel"]} />`}function qn({text:e,line:t,open:n}){let o=Ue(()=>nf(e),[e]);if(!o)return l`<${Zh} text=${e} line=${t} open=${n} />`;let[s,...r]=o.chain;return l`<div class="trace">
		<p class="why"><${hf} of=${s} /></p>
		<${Xh} trace=${o} line=${t} />
		${s.frames.length>1&&l`<details open=${n}>
			<summary>Stack trace</summary>
			<${gf} of=${s} />
		</details>`}
		${r.map(a=>l`<details class="cause">
			<summary>Caused by <${hf} of=${a} /></summary>
			<${gf} of=${a} />
		</details>`)}
		<${wf} title="Original text" text=${e}>
			${o.root&&l`<span>The paths above are relative to <bdi>${o.root}</bdi>.</span>`}
		<//>
	</div>`}function Zh({text:e,line:t,open:n}){let[o,...s]=e.replace(/^Laravel: /,"").trimEnd().split(`
`);return e&&l`<div class="trace">
		<p class="why">${o}</p>
		${t&&l`<${bf} line=${t} />`}
		${s.length>0&&l`<${wf} title="Whole text" text=${e} open=${n} />`}
	</div>`}function hf({of:{name:e,message:t}}){return l`${e&&l`<b><${ot} name=${e} /></b>`}${e&&t&&": "}<bdi>${t}</bdi>`}function bf({line:e}){return l`<p class="culprit">
		<span class="muted">In your code</span> <bdi class="file">${_f(e)}</bdi>
	</p>`}var _f=e=>e.split(/(?<=\/)/).map(t=>l`${t}<wbr />`);function Xh({trace:e,line:t}){let n=of(e);if(n)return l`<p class="culprit"><span class="muted">In your code</span> <${Ua} of=${n} /></p>`;if(t)
return l`<${bf} line=${t} />`;let o=e.chain.find(({frames:r})=>r.length>0),s=e.chain.some(({cut:r})=>r);return l`<p class="culprit foreign">
		<span class="muted">In vendor code${s&&". The trace was cut off before your code."}</span>
		${" "}<${Ua} of=${o?.frames[0]} />
	</p>`}function Ua({of:{file:e,line:t,within:n}}){let o=e?_f(`${e}:${t}`):"PHP itself";return l`<bdi class="file">${o}</bdi>
		${" "}<bdi class="within">${n}</bdi>`}function gf({of:{frames:e,cut:t}}){let n=o=>l`<li class=${o.own?"frame own":"frame"}><${Ua} of=${o} /></li>`;return l`<ol class="calls">
		${sf(e).map(o=>o[0].own||e.length===1?n(o[0]):l`<li><details>
			<summary>${W(o.length,"vendor frame")}</summary>
			<ol>${o.map(n)}</ol>
		</details></li>`)}
		${t&&l`<li class="muted">The outer frames were not kept.</li>`}
	</ol>`}function wf({title:e,text:t,open:n,children:o}){let s=ue(null);async function r(){try{await navigator.clipboard.writeText(t),co({text:"Copied the text."})}catch{getSelection()?.selectAllChildren(
s.current?.querySelector("pre")),co({text:"The text is selected. Copy it with your browser."})}}return l`<details class="original" ref=${s} open=${n}>
		<summary>${e}</summary>
		<${No} label=${e}>${t}<//>
		<p class="muted"><button class="small" onClick=${r}>Copy the text</button> ${o}</p>
	</details>`}function _s({text:e,open:t}){let n=e.replace(/\x1b\[[\d;]*m/g,"").trimEnd();return n&&l`<details open=${t}>
		<summary>Output</summary>
		<${No} label="Output">${n}<//>
	</details>`}var yf=new Map([["pause",{label:"Paused",cause:"the end of the pause"}],["name_pause",{label:"Paused",cause:"the end of its class's pause"}],["predecessor",{label:"Waiting",cause:"the end of the job b\
efore it"}],["hold",{label:"Held",cause:"the end of the queue's hold"}],["concurrency",{label:"Concurrency",cause:"the queue's concurrency limit"}],["rate",{label:"Rate",cause:"the queue's rate limit"}],
["group_hold",{label:"Group held",cause:"the end of the group's hold"}],["group_concurrency",{label:"Group concurrency",cause:"the group's concurrency limit"}],["group_rate",{label:"Group rate",cause:"\
the group's rate limit"}]]),ar=e=>yf.get(e)?.label??e,rl=e=>/concurrency|rate/.test(e)?`${ar(e)} limit`:ar(e),ws=e=>yf.get(e)?.cause??(e||"a free process");var vf=({queue:e,predecessor:t=""})=>l`<a href=${Be({queue:e,id:t})}>${t}</a>`;function kf({job:e}){return e.waits_for!=="predecessor"?`Waits for ${ws(e.waits_for)}`:l`Waits for the end of job ${vf(e)}`}
function xf({job:e}){return e.waits_for==="name_pause"?l`<${V} tone="warn">
			Its class is paused in <a href=${N("queue",{name:e.queue})}>${e.queue}</a>.
			It keeps its place, and spends no attempt.
		<//>`:e.predecessor&&l`<${V} tone="calm">
		It starts only after job ${vf(e)}, which had its unique key.
	<//>`}function ys({total:e,completed:t,failed:n,cancelled:o}){let s=[`${M(t)} of ${M(e)}`];return n&&s.push(`${M(n)} failed`),o&&s.push(`${M(o)} cancelled`),s.join(", ")}var Lo=(e,t)=>W(e,`${t} child`,`${t}\
 children`),ir=(e,t)=>e.reduce((n,o)=>n+(o.children?.[t]??0),0),cr=({steps:e=[]})=>ir(e,"failed")+ir(e,"cancelled"),Sf=({steps:e,children:t})=>e?ir(e,"open"):t?.open??0,Tf=e=>e.state==="failed"?0:Sf(e);
function Of(e){return e.steps?cr(e)?`It runs ${Lo(cr(e),ir(e.steps,"cancelled")?"failed or cancelled":"failed")} again, and keeps the results of ${Lo(ir(e.steps,"completed"),"completed")}.`:"":"If it \
has children, only the failed and the cancelled ones run again."}function Mf(e){let t=Sf(e);if(e.state==="failed")return t?`It leaves ${Lo(t,"unfinished")} to go on.`:"";let n=!e.steps&&!e.children&&!!e.
step_count;return[t>0&&`It cancels ${Lo(t,"unfinished")}, and any unfinished descendants.`,!t&&cr(e)>0&&"If it has unfinished descendants, they are cancelled.",n&&"If it has unfinished children, they \
are cancelled.",e.parent&&"Its parent counts it as cancelled."].filter(Boolean).join(" ")}var Pf=100,eg=600;function qo({value:e,depth:t=0}){let[n,o]=j(Pf),{members:s}=e;if(!s)return l`<${Cf} value=${e} />`;let r=t<4&&s.length<=24,a=e.text.endsWith("\\Messenger\\Envelope")?"stamps":void 0,
i=()=>o(n+10*Pf);return l`<ul>
		${s.slice(0,n).map(([c,f])=>l`
			<${tg} name=${c} value=${f} depth=${t} open=${r&&c!==a} />
		`)}
		${s.length>n&&l`<li>
			<button class="link" onClick=${i}>${M(s.length-n)} more</button>
		</li>`}
		${s.length===0&&l`<li class="muted">empty</li>`}
	</ul>`}function tg({name:e,value:t,depth:n,open:o}){let s=Ue(()=>Vr(t),[t]),[r,a]=j(o&&(n<2||(s.members?.length??0)<=8)),[i,c]=j(!1),f=l`<bdi class="name">${e}</bdi>`;if(or(e)&&!i&&s.text!=="null")return l`<li>
			${f} ${Jr} <button class="link" aria-label="Show ${e}" onClick=${()=>c(!0)}>Show</button>
		</li>`;if(!s.members)return l`<li>${f} <${Cf} value=${s} revealed=${i} /></li>`;let d=W(s.members.length,s.kind==="list"?"item":"key");return s.members.length===0?l`<li>${f} <span class="muted">${s.
text||"empty"}</span></li>`:l`<li>
		<details open=${r} onToggle=${h=>a(h.currentTarget.open)}>
			<summary>${f} <span class="muted">${s.text||d}</span></summary>
			${r&&l`<${qo} value=${s} depth=${n+1} />`}
		</details>
	</li>`}function Cf({value:{kind:e,text:t},revealed:n=!1}){let[o,s]=j(!1),r=t.slice(0,eg),a=o?t:n?r:Gr(r);return l`<bdi class=${e}>${a||'""'}</bdi>
		${a!==t&&l`${" "}<button class="link" onClick=${()=>s(!0)}>Show all</button>`}`}var ur=5,ng=100,og=4096;function Nt({name:e}){return l`<bdi class="step-name">${e}</bdi>`}function fr({awaits:{kind:e,name:t}}){let n=Xt({kind:e,name:t});return n?l`Waits for try ${n.number+1} of <${Nt} name=${n.
step} />`:e==="children"?l`Waits for the children of <${Nt} name=${t} />`:l`${e==="sleep"?"Sleeps at":"Waits for the signal"} <${Nt} name=${t} />`}function Va({job:e}){return!e.due_at||rr(e)?"without \
a time-out":l`until ${Se(E(e.due_at))} (<${ie} at=${e.due_at} />)`}function Ja({name:e,counts:t}){return l`<p><a href=${ye({step:e,state:"",from:""})}>${ys(t)}</a></p>`}function Ef({steps:e}){let[t,n]=j(
!1),o=a=>a.map(i=>l`<${sg} key="${i.kind} ${i.name}" step=${i} />`),s=e.length>3*ur,r=e.slice(ur);return l`${o(e.slice(0,ur))}
		${s&&l`<li class="fold">
			<button class="link" aria-expanded=${t} onClick=${()=>n(!t)}>
				${t?"Hide":"Show"} ${W(r.length-ur,"more step")}
			</button>
		</li>`}
		${o(s&&!t?r.slice(-ur):r)}`}function sg({step:e}){let[t,n]=rg(e),o=Xt(e),s=l`<span class="muted">${t}</span> <${Nt} name=${o?.step??e.name} />`,r=o?ag:Ga;return l`<${Ut} title=${s} at=${wn(e)} tone="${n} step">
		<p class="muted">${lg(e)}${e.sent_by&&l`, sent <${tl} origin=${e.sent_by} />`}</p>
		${e.result&&e.result!=="null"&&l`<${r} step=${e} text=${e.result} />`}
		${e.children&&l`<${Ja} name=${e.name} counts=${e.children} />`}
		${e.pushed_count>0&&l`<${ig} step=${e} />`}
	<//>`}function rg({kind:e,name:t,children:n,ended_at:o,timed_out:s}){let r=Xt({kind:e,name:t});return r?e==="step"?[`Failed try ${r.number} of`,"bad"]:["Back-off of","calm"]:n?.failed||n?.cancelled?[
"Children of","bad"]:n?["Children of",n.open?"accent":"good"]:e==="step"?["Step","good"]:e==="sleep"?["Sleep",o?"calm":"warn"]:o&&!s?["Signal","accent"]:["No signal","warn"]}function lg({kind:e,started_at:t,
ended_at:n,until:o,timed_out:s}){if(e==="step"||e==="children"&&!n)return"";if(!t)return"came before any wait for it";if(!n)return"was cut off, because the job expired";let r=ae(E(n)-E(t));if(e==="chi\
ldren")return`${s?"timed out":"ended"} after ${r}`;let a=!o||E(n)<E(o)?", ended early by hand":"";return e==="sleep"?`slept for ${r}${a}`:s?`timed out after ${r}${a}`:`came after a wait of ${r}`}function ag({
text:e}){return sr(e)?l`<p class="result muted">Error encrypted</p>`:l`<p class="why">${e.startsWith('"')?JSON.parse(e):e}</p>`}function Ga({step:{kind:e,name:t},text:n}){let[o,s]=j(!1),r=e==="signal"?
"Value":"Result",a=n.length>og||or(t),i=Ue(()=>a&&!o?void 0:Qr(n),[n,a&&!o]),c=Ue(()=>a||!i?.members?Yt(new Blob([n]).size):$s(i)||"empty",[n,a]);return sr(n)?l`<p class="result muted">${r} encrypted</p>`:
i&&!a&&!i.members&&n.length<=ng?l`<p class="result">
			<span class="muted">${r} </span><span class="tree"><${qo} value=${i} /></span>
		</p>`:l`<details class="result" onToggle=${d=>s(d.currentTarget.open)}>
		<summary>${r} <bdi>${c}</bdi></summary>
		${o&&l`<div class="tree" tabindex="0" role="group" aria-label="${r} of ${t}">
			<${qo} value=${i} />
		</div>`}
	</details>`}function ig({step:{pushed:e,pushed_count:t}}){return l`<p class="pushed muted">
		<span>Pushed </span>
		${e.map(n=>l`<a class="tag" href=${Be(n)}>
			<bdi>${n.queue}</bdi> <span class="muted">${n.id}</span>
			${n.duplicate&&l`<span> had the key, so no job was pushed</span>`}
		</a>`)}
		${t>e.length&&l`<span> and ${M(t-e.length)} more</span>`}
	</p>`}var cg=/^Laravel: Illuminate\\Queue\\MaxAttemptsExceededException:/;function Nf({job:e}){let t=Xr(e).map(gs),n=t.at(-1),o=n?.kept===e.reason,s=cg.test(e.reason)||!o?t.at(o?-2:-1):void 0,r=o&&n.failed_step,
a=s?.reason&&l`<p class="muted">Attempt ${s.attempt} ${hs(s)[0]}:</p>
		<${qn} text=${s.reason} line=${s.own_line} />`,i=l`<${qn} text=${(o?n.reason:e.reason)||"No reason was given"}
		open=${!a} />`,c=r&&l`<span>in the step <${Nt} name=${r} /></span>`;return l`<${L} title="Why it failed" aside=${c}>
		<div class="failure">${a} ${a&&l`<p class="muted">Then the job failed:</p>`} ${i}</div>
	<//>`}var[ug,Lf]=[.25,1];function ll(e,t=[],n=[]){let o=[...new Set([...e,...t,...n].flatMap(({from:k,to:T})=>[k,T]))];o.sort((k,T)=>k-T);let s=o.slice(1).map((k,T)=>({from:o[T],to:k})),r=s.map(({from:k,to:T})=>T-
k),[a,i]=[Rf(o,e),Rf(o,n)],c=Math.max(Af(r.filter((k,T)=>a[T])),.001),f=r.filter((k,T)=>!a[T]&&!i[T]),m=e.length+n.length===0||Af(f)<=c*Lf?1/0:fg(f,c),h=r.map((k,T)=>a[T]?k:Math.min(k,i[T]?c:m)),$=new Map(
[[o[0],{room:0,lost:0}]]),[y,w]=[0,0];for(let[k,{to:T}]of s.entries())y+=h[k],w+=r[k]-h[k],$.set(T,{room:y,lost:w});return{from:o[0],to:o[o.length-1],shortened:s.filter((k,T)=>h[T]<r[T]),place({from:k,
to:T}){let[x,C]=[k,T].map(U=>$.get(U)??{room:0,lost:0}),S=y||1;return{left:x.room/S,width:(C.room-x.room)/S,shortened:C.lost>x.lost}}}}var Af=e=>e.reduce((t,n)=>t+n,0);function Rf(e,t){let n=new Map;for(let{
from:s,to:r}of t)n.set(s,(n.get(s)??0)+1),n.set(r,(n.get(r)??0)-1);let o=0;return e.map(s=>(o+=n.get(s)??0)>0)}function fg(e,t){let n=t*Lf;for(let[o,s]of e.toSorted((r,a)=>r-a).entries()){let r=Math.min(
n/(e.length-o),t*ug);if(s>r)return r;n-=s}return 1/0}var Fo=({kind:e})=>e!=="sleep"&&e!=="signal"&&e!=="backoff",un=({from:e,to:t})=>Math.round((t-e)*1e3)/1e3;function qf(e,t){let{steps:n=[],trail:o=[],history:s}=e,r=Math.min(...n.map($=>E($.started_at??
wn($)))),a=[...o.flatMap($=>$.history).filter($=>E($.ended_at)>=r),...s];if(n.length===0&&!a.some($=>$.failed_step))return[];let i=a.map($=>({from:E($.started_at),to:E($.ended_at)})),c=e.state==="rese\
rved"&&e.reserved_at?E(e.reserved_at):void 0;c&&i.push({from:c,to:1/0});let f=[...o,e].map(({pushed_at:$})=>E($)),d=pg(n,i,f,e.ended_at?E(e.ended_at):t),m=($,y)=>({from:Math.max($,...d.filter(w=>Fo(w)&&
w.to<=y).map(w=>w.to)),to:y}),h=a.filter(dg).map($=>({...m(E($.started_at),E($.ended_at)),key:`broken ${$.attempt} ${$.ended_at}`,kind:"broken",name:$.failed_step??"",failed:!0,attempt:$}));if(c){let{
from:$}=m(c,1/0);h.push({key:"running",kind:"running",name:"",from:$,to:Math.max($,t),open:!0})}return[...d.map($=>({...$,open:$.open&&!e.ended_at})),...h].map($=>({...$,to:Math.max($.from,$.to)})).sort(
($,y)=>$.from-y.from)}function dg({outcome:e,failed_step:t,reason:n}){return e==="released"?!!(t||n):e!=="acked"&&e!=="postponed"}function pg(e,t,n,o){let s=[],r;for(let a of[...e].sort((i,c)=>E(wn(i))-
E(wn(c)))){let i=Xt(a),c=i&&a.kind==="sleep"?"backoff":a.kind,f=E(a.started_at??wn(a)),d=a.ended_at?E(a.ended_at):Math.max(o,f),m=c==="step"?!!i:!!(a.children?.failed||a.children?.cancelled),h={...c===
"step"?mg(a,r,t,n):{from:f},key:`${a.kind} ${a.name}`,kind:c,name:i?.step??a.name,to:d,open:!a.ended_at,failed:m,step:a};s.push(h),(c!=="signal"||a.started_at)&&(r=h)}return s}function mg(e,t,n,o){let s=E(
wn(e)),r=t&&t.to<=s?t.to:-1/0,a=n.find(({from:d,to:m})=>d<=s&&s<=m);if(a)return{from:Math.max(a.from,r),unsure:!1};let i=[r,...o,...n.map(({to:d})=>d)].filter(d=>d<=s),c=Math.max(...i);if(c===-1/0)return{
from:s,unsure:!0};let f=c===r&&t?.kind==="step"&&t.step?.attempt===e.attempt;return{from:c,unsure:!f}}var Qa=e=>e.filter(Fo).sort((t,n)=>un(n)-un(t)),$g=16;function Ff(e){if(e.length<=$g)return e.map(
s=>[s]);let t=e.filter(({failed:s})=>s).slice(-3),n=new Set([e[0],...e.slice(-3),...Qa(e).slice(0,3),...t]),o=[];for(let[s,r]of e.entries())n.has(r)||n.has(e[s-1])?o.push([r]):o[o.length-1].push(r);return o}var Df=({left:e,width:t})=>({"--left":`${e*100}%`,"--width":`${t*100}%`});function dr({scale:e,of:t,style:n}){let o=e.place(t);return l`<span class="track" aria-hidden="true">
		<span class="bar ${n} ${o.shortened?"shortened":""}" style=${Df(o)}></span>
	</span>`}function al({scale:e,children:t}){return l`<span class="axis">
		${t}
		<span class="track" aria-hidden="true">
			${e.shortened.map(n=>l`<span class="gap" style=${Df(e.place(n))}></span>`)}
		</span>
	</span>`}var If=10,hg=65536,Ka={failed:["Failed","bad"],cancelled:["Cancelled","warn"],open:["Unfinished","calm"],completed:["Completed","good"]};function il({parent:{queue:e,id:t,step:n,key:o}}){let s=N("job",
{queue:e,id:t,step:n});return l`Child of <a href=${s}>job ${t}</a>, with the key <${Nt} name=${o} />`}function Ya({of:e}){return l`<div class="progress tally ${e.open?"":"resting"}">
		<progress aria-label="Completed children" value=${String(e.total?e.completed/e.total:1)}></progress>
		<p>${ys(e)}</p>
	</div>`}function Wf({job:e,params:t}){let n=e.steps?.filter(s=>s.children)??[],o=n.find(({name:s})=>s===t.step)??n.at(-1);return o&&l`<${gg} key=${o.name} job=${e} step=${o} params=${t} />`}function gg({
job:e,step:t,params:n}){let{name:o,children:s,ended_at:r}=t,{state:a=""}=n,i=Ct(n),c=oe("queues",e.queue,"jobs",e.id,"children"),f=s.open>0||e.state==="ready"||e.state==="reserved",d={name:o,state:a,offset:i,
limit:If,results:"true"},[m,h]=j(!1),$=B(le(c,d),f&&!m?ge:Ve),y=$.data?.counts??s,w=$.data?.children??[];!m&&w.reduce((C,{result:S=""})=>C+S.length,0)>hg&&h(!0);let k=[["","All"],...Object.entries(Ka).
map(([C,[S]])=>[C,S])],T=y[a||"total"]??0,x=!r&&y.failed>0&&l`<${yg} path=${c} name=${o} failed=${y.failed} />`;return l`<${L} title=${l`<span>Children of <${Nt} name=${o} /></span>`} aside=${x}>
		<div class="inside family">
			<${Ya} of=${y} />
			<${Rn} label="State of the children" options=${k} param="state" value=${a} />
			${$.data&&w.length===0&&l`<p class="muted">No child matches.</p>`}
		</div>
		${!$.data&&l`<${ne} of=${$} />`}
		${w.length>0&&l`<${_e} label="Children" columns=${_g(t,w)} rows=${w}
			id=${C=>C.key} />`}
		<${Et} from=${i} total=${T} size=${If} />
	<//>`}function bg({started_at:e,ended_at:t}){if(e)return{from:E(e),to:Math.max(E(e),t?E(t):lt())}}function _g(e,t){let n=new Map(t.map(f=>[f,bg(f)])),o=[...n.values()].filter(f=>f!==void 0),s=[e.started_at,
e.ended_at].flatMap(f=>f?[{from:E(f),to:E(f)}]:[]),r=ll(o,s),a=f=>n.get(f)&&l`<${dr} scale=${r} of=${n.get(f)}
		style=${f.ended_at?Ka[f.state][1]:"accent open"} />`,i=f=>{let d=n.get(f);return d?f.ended_at?ae(un(d)):Oe(un(d)):de},c=l`<${al} scale=${r}>
		<span>When it ran</span> <span>+ ${ae(un(r))}</span>
	<//>`;return[{title:"Child",style:"child",cell:f=>l`<${wg} child=${f} />${a(f)}`},{title:"Queue",style:"w9 large muted",cell:f=>f.queue},{title:o.length>0?c:"When it ran",style:"when medium",cell:a},
{title:"Time",style:"number w7",cell:i}]}function wg({child:e}){let{state:t,job_state:n,reason:o,result:s}=e,[r,a]=Ka[t],i=l`<bdi>${e.key||e.id}</bdi>`;return l`<div class="with-badge">
			${n?l`<a class="row" href=${Be(e)}>${i}</a>`:l`<span class="gone">${i}</span>`}
			<${fe} tone=${a}>${t==="open"&&n?xt[n]:r}<//>
		</div>
		${o&&l`<p class="remark bad">${us(o)}</p>`}
		${s&&s!=="null"&&l`
			<${Ga} step=${{kind:"children",name:e.key}} text=${s} />
		`}
		${!n&&l`<p class="muted">Its job is no longer kept.</p>`}`}function yg({path:e,name:t,failed:n}){let o=async()=>{let{count:s}=await $e("POST",`${e}/retry`,{name:t}),r=s<n?` ${M(n-s)} had no failed j\
ob, or a unique key that is taken.`:"";return{text:`Retried ${Lo(s,"failed")}.${r}`,bad:s===0}};return l`<${Je} verb="Retry ${Lo(n,"failed")}" style="small primary" act=${o} />`}var cl=({state:e,waits_for:t})=>e==="delayed"&&!!t;function Bf({state:e,attempts:t,awaits:n,last_attempt:o,history:s,waits_for:r}){if(e!=="delayed")return xt[e];if(r)return r==="name_pause"?"Paused":"\
Waiting";if(n&&Xt(n))return"Backing off";if(n)return n.kind==="sleep"?"Sleeping":"Waiting";let a=o??s?.at(-1);return a?.outcome==="postponed"?"Waiting":a||t>0?"Backing off":"Scheduled"}function Fn({label:e,of:t,style:n,...o}){return We()?l`<button class=${n} aria-label="${e} ${t}" onClick=${()=>Vn(r=>l`<${vg} ...${o} close=${r} />`)}>${e}</button>`:null}function vg({title:e,verb:t,act:n,
children:o,close:s}){let[r,a]=j(!1),[i,c]=j("");async function f(d){if(d.preventDefault(),r)return;let m=d.target,h=Object.fromEntries([...new FormData(m)].map(([$,y])=>[$,String(y).trim()]));a(!0);try{
let $=await n(h);co(typeof $=="string"?{text:$}:$),m.isConnected&&s()}catch($){let y=Me(rt($).message);m.isConnected?c(y):co({text:y,bad:!0})}a(!1),ao()}return l`<form onSubmit=${f}>
		<h2 id="question">${e}</h2>
		${o}
		${i&&l`<div role="alert"><${V} tone="bad">${i}<//></div>`}
		<div class="actions">
			<button type="button" onClick=${s}>Cancel</button>
			<button class="primary" aria-disabled=${r}>${t}</button>
		</div>
	</form>`}function yn({label:e,children:t}){return l`<label class="field"><span>${e}</span>${t}</label>`}var kg=[60,300,900,3600,4*3600,12*3600,86400,7*86400];function Do({endless:e}){let[t,n]=j(e?"0":
"900");return l`<${yn} label="How long">
		<select name="for" value=${t} onChange=${s=>n(s.currentTarget.value)}>
			${e&&l`<option value="0">Until it is resumed</option>`}
			${kg.map(s=>l`<option value=${s}>${Oe(s)}</option>`)}
		</select>
	<//>`}function Hf({state:e,stopping:t,awaits:n,step_count:o}){return o!==void 0&&e!=="completed"&&!t&&n?.kind!=="children"}function Za({job:{id:e,queue:t,awaits:n},label:o,style:s}){let r=n?.kind==="signal"?
n.name:"";async function a({name:i,value:c}){let f=i===r.replace(/[\r\n]/g,"").trim()?r:i,d=await $e("POST",oe("queues",t,"signals"),xg(e,f,c));return d.duplicate?`The job has the signal \u201C${f}\u201D a\
lready, and keeps its first value.`:d.woken?`The signal \u201C${f}\u201D has woken the job.`:`The job does not wait for \u201C${f}\u201D now. It keeps the signal until it does.`}return l`<${Fn} label=${o} of="to job ${e}" style=${s} title="Signal job ${e}"
			verb="Send" act=${a}>
		<${yn} label="Name">
			<input name="name" required defaultValue=${r} autocomplete="off" autocapitalize="off" />
		<//>
		<${yn} label="Value as JSON (optional)">
			<textarea name="value" rows="3" placeholder="true" spellcheck=${!1} autocapitalize="off"></textarea>
		<//>
		<p class="muted">The first signal of a name counts. It cannot be taken back.</p>
	<//>`}function xg(e,t,n){let o=n||"true";try{JSON.parse(o)}catch{throw new jn(400,'The value is not JSON. Write it like 42, "a text" or {"by": "post"}.')}return`{"job":${JSON.stringify(e)},"name":${JSON.
stringify(t)},"value":${o}}`}function Xa({steps:e,step_count:t=0}){return e?lr(e).length>0||e.some(n=>n.children):t>0}function jf({job:e,retry:t,style:n}){let{id:o,steps:s}=e,r=Ju(lr(s??[])),a=r?l`<bdi>${r}</bdi>`:
"all that it has finished",i=cr(e)?"Retry with failed children\u2026":"Retry\u2026",c=s?.some(f=>f.children)?"All children and other jobs":"Jobs";return l`<${Fn} label=${i} of="job ${o}" style=${n} title="Retry job ${o}?" verb="Retry"
			act=${f=>t(f.route)}>
		<div class="options" role="radiogroup" aria-label="Where it begins">
			<label class="option">
				<input type="radio" name="route" value="retry" defaultChecked />
				<b>From the failed step</b>
				<span class="muted">
					It skips ${a}. The step that failed runs again, and then the rest. ${Of(e)}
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
	<//>`}function zf({kind:e,name:t}){let n=Xt({kind:e,name:t});return n?["End the back-off now?",`The step \u201C${n.step}\u201D gets its next try.`,"Cancel"]:e==="sleep"?["End the sleep now?",`The sle\
ep \u201C${t}\u201D ends, and the job goes on.`,"Cancel"]:["Time out the wait now?",`The wait for \u201C${t}\u201D times out. The job goes on without that signal, and refuses it if it comes.`,"Cancel"]}var Sg={ready:"calm",delayed:"calm",reserved:"accent",failed:"bad",completed:"good"};function ul({job:e}){let{state:t,stopping:n,stopped:o,worker:s}=e;return n||o?l`<${fe} tone="warn">${o?"Stopped":"S\
topping"}<//>`:bs(s)?l`<${fe} tone="calm">Starting<//>`:l`<${fe} tone=${Sg[t]}>${Bf(e)}<//>`}function Uf({job:e,onGone:t}){let{id:n,queue:o,stopped:s}=e,r=async()=>(t(Be(await $e("POST",oe("queues",o,
"jobs",n,"rerun")))),{text:"It runs again, as a new job."}),a=s?"It starts from the beginning, and repeats what it did before it was stopped.":"It is completed, and will do all its work a second time.\
 It also counts again for a batch or a chain.",i=Xa(e)?" All its steps run again, and push their jobs again. It keeps its signals.":"";return l`<${Je} verb="Run again" act=${r} ask=${[`Run job ${n} ag\
ain?`,a+i,"Cancel"]} />`}function fl({job:e,inRow:t,onGone:n}){let{id:o,queue:s,state:r,stopping:a,awaits:i}=e,c=r==="reserved"&&Ro(e.worker),f=Tf(e)>0,d=async(U="retry")=>{let q=await $e("POST",oe("q\
ueues",s,"failed",o,U));return n?.(Be(q)),{text:"Retried as a new job.",href:n?void 0:Be(q)}},m=async()=>{let U={time_out_waits:i?.kind==="signal"};return await $e("POST",oe("queues",s,"jobs",o,"run"),
U),e.predecessor?{text:"The job is due, and runs once the job before it has ended."}:{text:"The job is ready, and runs when a worker is free."}},h=async()=>(await $e("DELETE",oe("queues",s,r==="failed"?
"failed":"jobs",o))).stopping?{text:`The job was asked to stop.${c?` ${za(c)}`:""}`}:(n?.(),{text:f?"Deleted the job. Its unfinished children are being cancelled.":"Deleted the job."}),$=t?`job ${o}`:
void 0,y=t?"small":"primary",w=r==="reserved"?"Stop":"Delete",k=c?`It is not tried again. ${za(c)}`:"It is interrupted, and not tried again.",T=r==="reserved"?k:"This cannot be undone.",x=Xa(e)?l`<${jf} job=${e} style=${y} retry=${d} />`:
l`<${Je} verb="Retry" of=${$} style=${y} act=${d} />`,C=i?.kind==="signal",S=r==="delayed"&&!cl(e)&&i?.kind!=="children"&&!(C&&t);return l`${r==="failed"&&x}
		${C&&l`<${Za} job=${e} label=${t?"Signal\u2026":"Send a signal\u2026"} style=${y} />`}
		${S&&l`<${Je} verb=${C?"Time out the wait":"Run now"} of=${$}
			style=${C?"":y} act=${m} ask=${i?zf(i):void 0} />`}
		${!C&&!t&&Hf(e)&&l`<${Za} job=${e} label="Send a signal…" />`}
		${c&&!t&&l`<${sl} job=${e} worker=${c} />`}
		${r!=="completed"&&!a&&l`
			<${Je} verb=${f?`${w} and cancel children`:w} of=${$} style=${t?"plain":""}
					act=${h} ask=${[`${w} job ${o}?`,`${T} ${Mf(e)}`]}>
				${t?l`<${zt} name="delete" />`:void 0}
			<//>
		`}`}var Tg=262144,Vf=String.raw`"((?:[^"\\]+|\\u\w{4}|\\[^u])*)`,Og=new RegExp(String.raw`^\{"uuid":.*?"data":\{"commandName":"[^"]*","command":${Vf}`),Mg=new RegExp(String.raw`^\{"messenger":1,"(php|body|base64)":${Vf}`),
Pg=new RegExp("^(?:connection|queue|delay|afterCommit|middleware|chained|chain(?:Connection|Queue|CatchCallbacks)|batchId|messageGroup|deduplicator|debounceOwner|uniqueLockOwner|tries|timeout|backoff|\
maxExceptions|pogodHandle)$"),Cg=/^Illuminate\\.*\\SendQueued(Mailable|Notifications)$/,Eg=/^\{"message":\{.*"(textCharset|htmlTemplate)":/,Ng=new Map([["Symfony\\Component\\Mime\\Email",["text","","h\
tml","","attachments"]],["Symfony\\Bridge\\Twig\\Mime\\TemplatedEmail",["htmlTemplate","textTemplate","context"]]]);function ni(e){let t=e.slice(0,Tg),n=Og.exec(t)?.[1];if(n)return Lg(ei(n));let[,o,s=""]=Mg.
exec(t)??[];if(s.startsWith("TzozNjpc"))return{kind:"literal",text:"binary",heading:[]};if(o==="body")return Rg(ei(s));let r=Gn(Wa(ei(s)),"message");return r?.text!=="Symfony\\Component\\Mailer\\Messenge\
r\\SendEmailMessage"?r:Ig(Gn(r,"message")??r)}function Jf(e,t=[]){let n=ni(e);return n?.heading?$s(oi(Ag(n.heading,t))):n?$s(n):e.startsWith('{"messenger":1,')?"":$s(uo(e))}var Gf=e=>e.filter(([t,n])=>/^(to|cc|bcc|subject)$/.
test(t)||Qf(n));function Ag(e,t){let n=t.filter(o=>o.startsWith("to:")).map(o=>o.slice(3));return n.length===0||e.some(([o])=>o==="to")?e:[["to",{kind:"string",text:n.join(", ")}],...e]}var Rg=e=>Eg.test(
e)?{...uo(e),heading:[]}:uo(e),ei=e=>Gn(uo(`["${e}"]`),"0")?.text??"",oi=e=>({kind:"object",text:"",members:e}),ti=(e=[])=>e.filter(([,{kind:t,text:n,members:o}])=>t==="literal"?n!=="null":n!==""||o?.
length!==0);function Lg(e){if(e.startsWith("eyJpdiI6"))return{kind:"literal",text:"encrypted"};let t=Wa(e);if(!t?.members)return;let n=Dg(t),o=oi(n.map(([s,r])=>[s,qg(r)]));return Cg.test(t.text)?{...o,
heading:Gf(n)}:o}var Qf=({kind:e,text:t})=>e==="object"&&t.endsWith("\\ModelIdentifier"),qg=e=>Qf(e)?{kind:"literal",text:nr(e)}:e,Fg=([e,{text:t}])=>Pg.test(e)||e==="job"&&t==="null";function Dg(e){let{
text:t,members:n=[]}=e,o=s=>ti(Gn(e,s)?.members);switch(t){case"Illuminate\\Mail\\SendQueuedMailable":return o("mailable");case"Illuminate\\Broadcasting\\BroadcastEvent":return o("event");case"Illumin\
ate\\Notifications\\SendQueuedNotifications":return[...o("notification"),...n.filter(([s])=>/^(notifiables|channels)$/.test(s))];case"Illuminate\\Events\\CallQueuedListener":{let s=o("data");return s.
length===1&&s[0][1].members?ti(s[0][1].members):s}}return n.filter(s=>!Fg(s))}function Ig(e){let n=(Gn(Kf(e),"headers")?.members??[]).map(([a,i])=>[a,{kind:"string",text:Yf(i).join(", ")}]),o=Ng.get(e.
text),s=o?ti(e.members).map(([a,i])=>[o[Number(a)],i]):[["message",e]],r=Gf(n).filter(([,{text:a}])=>a);return{...oi([...n,...s.filter(([a])=>a)]),heading:r}}function Kf(e){let t=Gn(e,"0");if(t?.text===
"Symfony\\Component\\Mime\\Header\\Headers")return t;let n=e.members?.findLast(([,{kind:o}])=>o==="list");return n&&Kf(n[1])}function Yf({members:e=[]}){return e.flatMap(([t,n])=>n.kind==="string"&&/^(value|address|date|\d+)$/.
test(t)?[n.text]:Yf(n))}function Zf({job:{payload:e,payload_bytes:t},kept:n}){let[o,s]=j(!1),[r,a]=j(!1),i=Ue(()=>ni(e),[e]),c=Ue(()=>i&&!r?i:uo(e),[e,r]),f=l`${n<t?`the first ${Yt(n)} of ${Yt(t)}`:Yt(t)}
		${i&&!o&&l`
			<button class="link" onClick=${()=>a(!r)}>${r?"Job data":"Whole payload"}</button>
		`}
		<button class="link" onClick=${()=>s(!o)}>${o?"Show as a tree":"Show as text"}</button>`;return l`<${L} title="Payload" aside=${f}>
		${n<t&&l`<${V} tone="calm">The rest was not kept, so this job cannot run again as it is.<//>`}
		${o?l`<${No} label="Payload">${e}<//>`:l`<div class="tree"><${qo} key=${r} value=${c} /></div>`}
	<//>`}function Xf({text:e}){let t=Ue(()=>Qr(e),[e]);return l`<${L} title="Result">
		${sr(e)?l`<p class="inside muted">It is encrypted. Only the application can read it.</p>`:l`<div class="tree"><${qo} value=${t} /></div>`}
	<//>`}function ed({job:{queue:e,id:t,worker:n},take:o}){if(bs(n))return null;let s=oe("queues",e,"jobs",t),r=!!Ro(n);return l`<div class="running">
		<${zg} path="${s}/output" remote=${r} />
		${!r&&l`<${Wg} path="${s}/stack" take=${o} />`}
	</div>`}function si(){return l`<p class="muted">Nothing was logged to pogod.</p>`}function Wg({path:e,take:t}){let[n,o]=j(Number(t)),[s,r]=j({request:0});It(()=>{if(n===0)return;let h=new AbortController;
return Nn(e,h.signal).then($=>r({request:n,stack:$}),$=>h.signal.aborted||r({request:n,problem:rt($).message})),()=>h.abort()},[e,n]);let{stack:a,problem:i}=s,c=s.request!==n,f=i??a?.unavailable,m=l`<button class="small" aria-disabled=${c} onClick=${()=>c||
o(n+1)}>
		${s.request===0?"Show the stack":"Look again"}
	</button>`;return l`<${L} title="Where it is now" aside=${m}>
		<div class="inside" aria-live="polite" aria-busy=${c}>
			${s.request===0&&l`<p class="muted">
				${c?"Asking its process\u2026":"Its PHP stack shows the line. The job is not disturbed."}
			</p>`}
			${f&&l`<${V} tone="warn">There is no stack: ${f}.<//>`}
			${a&&!f&&l`<${Bg} stack=${a} />`}
		</div>
		${a&&!f&&l`<${Hg} stack=${a} />`}
	<//>`}var td=({file:e})=>e!==""&&!e.includes("/vendor/");function Bg({stack:{frames:e,at:t,approximate:n}}){let o=e.find(td)??e.find(({file:r})=>r),s=o&&l`${o===e[0]?" at ":", called from "}
		<b><bdi>${o.file.split("/").at(-1)}</bdi>, line ${o.line}</b>`;return l`<p class="place">In <code>${e[0].function}</code>${s}</p>
		<p class="muted">Seen <${ie} at=${t} />.${n&&" The job may be further on than this line."}</p>`}function Hg({stack:{frames:e,cut:t}}){return l`<div class="inside"><div class="frames" tabindex="0" role="group" aria-label="Stack">
		<ol>
			${e.map(n=>l`<li class=${td(n)?"own":""}>
				<bdi>${n.function}</bdi>
				${n.file&&l`<bdi class="muted">${n.file}:${n.line}</bdi>`}
			</li>`)}
		</ol>
		${t&&l`<p class="muted">The outer frames are left out.</p>`}
	</div></div>`}var jg=8;function zg({path:e,remote:t}){let{data:n,problem:o}=B(e,ge),s=n?.output.replace(/\x1b\[[\d;]*m/g,"").trimEnd(),r=ue(null),a=ue(!0);xe(()=>{a.current&&r.current?.scrollTo(0,r.current.
scrollHeight)},[s]);let i=()=>{let{scrollHeight:m=0,scrollTop:h=0,clientHeight:$=0}=r.current??{};a.current=m-h-$<jg},c=!(t&&n?.running)&&n?.unavailable,f=n?c&&`No output can be shown: ${c}`:o?.message,
d=f?l`<p class="muted">${Me(f)}</p>`:n&&l`<${si} />`;return l`<${L} title="Output so far"><div class="inside">
		${s?l`<pre ref=${r} onScroll=${i} tabindex="0" role="group"
				aria-label="Output so far">${s}</pre>`:d}
	</div><//>`}function nd({job:e}){let t=qf(e,lt());if(t.length===0)return null;let[n,o]=[t.filter(Fo),t.filter(i=>!Fo(i))],s=n.filter(i=>i.unsure),r=ll(n.filter(i=>!i.unsure),o,s),[a]=Qa(t);return l`<${L} title="Steps"><div class="bars">
		${n.length>1&&l`<p class="longest">
			<span class="muted">Longest: </span>
			${a.name?l`<${Nt} name=${a.name} />`:l`<${rd} of=${a} />`}
			<span>, </span><b>${sd(a)}</b>
		</p>`}
		<${al} scale=${r}><span>${Se(r.from)}</span> <span>+ ${ae(un(r))}</span><//>
		<ol aria-label="Steps">
			${Ff(t).map(i=>l`
				<${i.length>1?Ug:od} key=${i[0].key} spans=${i} span=${i[0]} scale=${r} />
			`)}
		</ol>
		<p class="muted key-to-bars">
			${r.shortened.length>0&&"Where the line is dotted, time is drawn shorter. "}
			${s.length>0&&"A time with \u201Cup to\u201D includes the wait for a worker."}
		</p>
	</div><//>`}function od({span:e,scale:t}){let n=[Vg(e),!Fo(e)&&"idle",e.open&&"open"].filter(Boolean).join(" ");return l`<li class="span">
		<span class="what"><${rd} of=${e} /></span>
		<${dr} scale=${t} of=${e} style=${n} />
		<span class="took">${sd(e)}</span>
	</li>`}function Ug({spans:e,scale:t}){let[n,o]=j(!1),s={from:e[0].from,to:Math.max(...e.map(({to:r})=>r))};return l`<li class="span">
			<span class="what">
				<button class="link" aria-expanded=${n} onClick=${()=>o(!n)}>
					${n?"Fold":"Unfold"} ${W(e.length,"step")}
				</button>
			</span>
			<${dr} scale=${t} of=${s} style="calm many" />
			<span class="took muted">${ae(un(s))} in all</span>
		</li>
		${n&&e.map(r=>l`<${od} key=${r.key} span=${r} scale=${t} />`)}`}function Vg(e){return e.failed?"bad":e.open?"accent":e.step?.timed_out?"warn":Fo(e)?"good":"calm"}function sd(e){let{kind:t,open:n,unsure:o,
step:s,from:r}=e;if(t==="signal"&&!s?.started_at)return"no wait";if(!n)return`${o?"up to ":""}${ae(o?un(e)||.001:un(e))}`;let a=(t==="sleep"||t==="backoff")&&s?.until;return`${Oe(un(e))} ${a?`of ${ae(
E(a)-r)}`:"so far"}`}function rd({of:{kind:e,name:t,step:n,attempt:o}}){let s=l`<${Nt} name=${t} />`,r=i=>l`${s} <span class="muted">${i}</span>`;if(e==="running")return l`<b>Running now</b>`;if(o){let[
i]=hs(gs(o));return t?r(`threw in attempt ${o.attempt}`):l`<b>Attempt ${o.attempt}</b> <span class="muted">${i}</span>`}if(n?.children){let i=ye({step:t,state:"",from:""});return r(l`<a href=${i}>children: ${ys(
n.children)}</a>`)}if(e==="signal")return r(n?.timed_out?"signal, timed out":"signal");if(e!=="step")return r(e==="sleep"?"sleep":"back-off");let a=n&&Xt(n);return a?r(`try ${a.number} failed`):s}var Jg=65536,Gg=262144,Qg=256;function ld({payload:e,state:t,progress:n,result:o="",steps:s=[]}){return e.length+o.length>Jg?t==="reserved"&&n?Te:Ve*4:s.reduce((a,i)=>a+Qg+(i.result?.length??0),0)<=Gg?
ge:t==="ready"||t==="reserved"?Te:Ve}function ad({params:e}){let{queue:t="",id:n="",stack:o}=e,[s,r]=j(ge),a=B(oe("queues",t,"jobs",n),s),i=ms(),{data:c,problem:f}=a,d=Ue(()=>new Blob([c?.payload??""]).
size,[c?.payload]);if(c&&ld(c)!==s&&r(ld(c)),!c||f?.status===404){let T=l`<${L}>
			<${se} title="This job is no longer here">
				It was deleted, or completed and not kept.
				See <a href=${N("jobs",{queue:t})}>the other jobs of ${t}</a>.
			<//>
		<//>`;return l`<${be} title="Job ${n}" above=${["Jobs",N("jobs")]} />
			${f?.status===404?T:l`<${ne} of=${a} />`}`}let m=N("jobs",{queue:t,state:c.state}),h=[c.stopped?`Jobs of ${t}`:`${xt[c.state]} in ${t}`,m],$=l`<${ul} job=${c} />`,y=d>=c.payload_bytes,w=location.hash,
k=T=>{location.hash===w&&Co(T??m)};return l`<${be} title=${c.name||`Job ${c.id}`} above=${h} badge=${$}>
			<${fl} job=${c} onGone=${k} />
			${c.state==="completed"&&y&&l`<${Uf} job=${c} onGone=${k} />`}
		<//>
		${c.id!==n&&l`<${V} tone="calm">
			Job <code>${n}</code> was retried. This is its newest job, <code>${c.id}</code>.
		<//>`}
		${c.dead_letter&&l`<${V} tone="calm">
			pogod has pushed this job to report a failed job. Its payload says which one.
		<//>`}
		${c.parent&&l`<${V} tone="calm">
			<${il} parent=${c.parent} />, in its step <${Nt} name=${c.parent.step} />.
		<//>`}
		${c.awaits&&l`<${V} tone="calm"><${fr} awaits=${c.awaits} /> <${Va} job=${c} />.<//>`}
		${c.state==="delayed"&&!c.awaits&&c.due_at&&l`<${V} tone="calm">
			${pf(c)} ${Se(E(c.due_at))} (<${ie} at=${c.due_at} />).
		<//>`}
		<${xf} job=${c} />
		${c.state==="failed"&&l`<${Nf} job=${c} />`}
		${c.progress&&l`<${L} title=${c.state==="reserved"?"Progress":"Last progress"}>
			<div class="inside"><${Ln} of=${c.progress} running=${c.state==="reserved"} /></div>
		<//>`}
		${c.result&&l`<${Xf} text=${c.result} />`}
		${c.state==="reserved"&&l`
			<${ed} key="${c.id} ${c.reserved_at}" job=${c} take=${!!o} />
		`}
		<${nd} key=${c.id} job=${c} />
		<${Wf} job=${c} params=${e} />
		<div class="job">
			<${L} title="History"><${Zg} job=${c} nameOf=${i} /><//>
			<div class="stack">
				<${Zf} job=${c} kept=${d} />
				<${L} title="Details"><${Kg} job=${c} /><//>
			</div>
		</div>`}function Kg({job:e}){let t=e.state==="reserved"&&ol(Ro(e.worker));return l`<${Zt} rows=${[["Id",l`<code>${e.id}</code>`],["Retry of",e.original_id!==e.id&&l`<code>${e.original_id}</code>`],[
"Payload",e.payload_corrected&&"corrected by an admin"],["Job class",e.name&&l`<a href=${N("name",{name:e.name})}><${ot} name=${e.name} /></a>`],["Queue",l`<a href=${N("queue",{name:e.queue})}>${e.queue}</a>`],
["Group",e.group&&l`
			<a href=${N("jobs",{queue:e.queue,group:e.group})}><bdi>${e.group}</bdi></a>
		`],["Supervisor",t&&l`
			<a href=${N("workers",{match:t})}><bdi>${t}</bdi></a>
		`],["Tags",e.tags.length>0&&l`<div class="tags"><${Eu} tags=${e.tags} /></div>`],["Priority",e.priority],[e.original_id===e.id?"Attempts":"Attempts of this retry",Zr(e)],["At most once",e.at_most_once&&
"yes"],["Time-out",e.timeout&&ae(e.timeout)],["Back-off",uf(e).map(ae).join(", ")],["Expires",e.expires_at&&l`<${ie} at=${e.expires_at} />`],["Unique key",e.unique_key]]} />`}var[id,Yg]=[-1/0,1/0];function Zg({
job:e,nameOf:t}){let{trail:n=[],steps:o=[],awaits:s}=e,r={nameOf:t,steps:o},a=(d,m)=>[d.id===e.original_id?id:E(d.pushed_at),l`<${tb} key=${d.id} job=${e} of=${d} before=${m} />`],i=[...dl(e.trail_omitted,
"earlier job"),...n.flatMap((d,m)=>[a(d,n[m-1]),...nb(d,r)]),a(e,n.at(-1)),...Xg(e,r)],c=o.filter(({kind:d,name:m})=>d!==s?.kind||m!==s.name),f=Gu(c,i.map(([d])=>d));return l`<ol class="timeline">
		${f.flatMap((d,m)=>[d[0]&&l`<${Ef} key="${d[0].kind} ${d[0].name}" steps=${d} />`,i[m]?.[1]])}
	</ol>`}function dl(e,t){return e>0?[[id,l`<${Ut} title="${W(e,t)}, not kept" />`]]:[]}function Xg(e,t){let{history:n,state:o,ended_at:s}=e,r=o==="failed",a=[];for(let[i,c]of Xr(e).entries()){let f=el(
n,i),d=f?void 0:n[i-1]?.ended_at??e.pushed_at,m=i===n.length-1;a.push(...dl(f,"earlier attempt"),[E(c.ended_at),l`
			<${ud} key="${e.id} ${i}" ...${t} open=${m} after=${d} attempt=${c}
				saidAbove=${m&&r&&c.reason===e.reason} />
		`])}return r&&s&&a.push([E(s),l`<${Ut} title="The job failed" at=${s} tone="bad" />`]),[...a,[Yg,l`<${eb} job=${e} nameOf=${t.nameOf} />`]]}function eb({job:e,nameOf:t}){let{state:n,awaits:o}=e;if(o){
let s=e.steps?.find(({kind:a,name:i})=>a===o.kind&&i===o.name)?.started_at,r=l`<span class="muted"><${fr} awaits=${o} /></span>`;return l`<${Ut} title=${r} at=${s} tone="accent">
			<p class="muted"><${Va} job=${e} /></p>
			${e.children&&l`<${Ja} name=${o.name} counts=${e.children} />`}
		<//>`}return n==="ready"||e.waits_for?l`<${Ut} title="Waits for ${ws(e.waits_for)}" tone="accent" />`:n==="delayed"?l`<${Ut} title="Due" at=${e.due_at} tone="accent" />`:bs(e.worker)?l`<${Ut} title="A remote worker is about to start it" tone="accent" />`:
n==="reserved"&&l`
		<${Ut} title="Attempt ${e.attempts} is running" at=${e.reserved_at} tone="accent">
			<p class="muted">
				for ${at(e.reserved_at??e.pushed_at)}, in ${cd(e.worker,e.reserved_by,t)}
			</p>
			${e.lease_ends_at&&l`<p class="muted">
				Its lease ends <${ie} at=${e.lease_ends_at} />. A remote worker’s stack is unavailable.
			</p>`}
		<//>
	`}function cd(e,t,n){let o=Ro(e);return o?l`the remote worker <bdi>${o}</bdi>`:`${e} on ${n(t)}`}function tb({job:e,of:{id:t,pushed_at:n},before:o}){let s=l`as job <code>${t}</code> `;if(t===e.original_id)
return l`<${Ut} title="Pushed" at=${n}>
			<p class="muted">${t!==e.id&&s}<${tl} origin=${e.origin} /></p>
		<//>`;let r=!o||o.outcome==="failed"?"Retried":"Run again";return l`<${Ut} title=${o?.corrected?`${r} with a corrected payload`:r} at=${n} tone="accent">
		<p class="muted">${s}</p>
	<//>`}function nb(e,t){let{history:n,reason:o}=e,s=n.at(-1)?.reason.startsWith(o),r=[];for(let[a,i]of n.entries()){let c=el(n,a);r.push(...dl(c,"attempt"),[E(i.ended_at),l`
			<${ud} key="${e.id} ${a}" ...${t} open=${!1} attempt=${i}
				after=${c?void 0:n[a-1]?.ended_at??e.pushed_at} />
		`])}return r.push(...dl(el(n,n.length,e.attempts),"attempt")),e.outcome==="failed"&&r.push([E(e.ended_at),l`<${Ut} title="The job failed" at=${e.ended_at} tone="bad">
			${!s&&l`<${qn} text=${o} />`}
		<//>`]),r}function ud({attempt:e,after:t,open:n,saidAbove:o,nameOf:s,steps:r}){let a=Ue(()=>gs(e),[e.ended_at,e.reason,e.output]),[i,c]=hs(a),f=ae(E(a.ended_at)-E(a.started_at)),d=a.outcome==="postp\
oned"&&", and spent no attempt",m=d?ff(a,r):`Attempt ${a.attempt} ${i}`,h=t&&!r.some($=>$.started_at)?E(a.started_at)-E(t):0;return l`<${Ut} title=${m} at=${r.length?a.ended_at:a.started_at} tone=${c}>
		<p class="muted">
			${h>=1&&`began ${Oe(h)} later, `}ran ${f} in ${cd(a.worker,a.node,s)}${d}
		</p>
		${!d&&a.outcome!=="acked"&&l`<${ob} attempt=${a} steps=${r} />`}
		${!o&&l`<${qn} text=${a.reason} line=${a.own_line} open=${n} />`}
		<${_s} text=${a.output} open=${n} />
		${n&&!d&&!e.output&&l`<${si} />`}
	<//>`}function ob({attempt:e,steps:t}){if(e.failed_step)return l`<p>The step <${Nt} name=${e.failed_step} /> has thrown.</p>`;let n=df(e,t);return n&&l`<p class="muted">The last finished step was <${Nt} name=${n.
name} />.</p>`}function fo(e){let[t,n]=j(!1),o=B(e?le("jobs/reasons",e):"",t?300:Te);return It(()=>n(o.data?.complete===!1&&!o.problem),[o.data,o.problem]),o}function po({polled:e,filter:t,most:n=6}){let[o,s]=j(!1),
{reasons:r=[],complete:a=!0,other:i=0}=e.data??{},c=[{title:"Reason",cell:({key:d,label:m})=>l`<a class="row two-lines whole" title=${An(m)}
					href=${N("jobs",{state:"failed",...t,reason:d})}>
				${us(m)||"No reason was given"}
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
	<//>`}var sb=["reasons","messages","names","queues"],rb=1e3,lb=5,fd=()=>({reasons:new Map,messages:new Map,names:new Map,queues:new Map});function dd(e,t){for(let n of sb){let o=e[n];for(let{text:s,count:r}of t[n])
(o.has(s)||o.size<rb)&&o.set(s,(o.get(s)??0)+r)}}function pd({messages:e,reasons:t}){let[n=""]=(e.size===1?e:t).keys();return An(n)}function md({contents:e,total:t,ofGroup:n}){let o=a=>An(a)||"No reas\
on was given",[s,r]=n?["Messages",e.messages]:["Reasons",e.reasons];return l`<div class="contents" tabindex="0" role="group" aria-label="What these jobs are">
		<${ri} title="Queues" shares=${e.queues} total=${t} show=${String} />
		<${ri} title="Job classes" shares=${e.names} total=${t}
			show=${a=>a||"No class"} />
		<${ri} title=${s} shares=${r} total=${t} show=${o} />
	</div>`}function ri({title:e,shares:t,total:n,show:o}){if(t.size===0)return null;let s=[...t].sort((a,i)=>i[1]-a[1]).slice(0,lb),r=s.reduce((a,[,i])=>a-i,n);return l`<h3>${e}</h3>
		<ul>
			${s.map(([a,i])=>l`<li><b>${M(i)}</b> <bdi>${o(a)}</bdi></li>`)}
			${r>0&&l`<li class="muted"><b>${M(r)}</b> <span>more</span></li>`}
		</ul>`}function pl(e){return e?{failed:"Failed",completed:"Ended"}[e]??"Pushed":"Ended or pushed"}var $d=e=>/^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)$/.test(e)&&!isNaN(E(e));function hd(e){return e.trim().
toLowerCase()==="reload"?"PHP's last reload":e.trim().toLowerCase()==="previous-reload"?"PHP's reload before the last":$d(e)?Se(E(e)):/^\d{4}[-/]/.test(e)?/(?:Z|UTC|GMT|:\d\d\s*[+-][\d:]+)$/i.test(e)?
e:`${e} UTC`:/^[\d.]+$/.test(e)?`${e} s ago`:`${e} ago`}var ab=[["","Any time"],["reload","Since PHP reloaded"],["1h","1 hour"],["24h","24 hours"]];function gd({filter:e,reloadedAt:t,hasRemote:n}){let{
since:o="",before:s,state:r}=e,a=`This node last reloaded or started on ${Se(E(t))}`,i=ab.filter(([f])=>f!=="reload"||!n),c=()=>Vn(f=>l`<${ib} filter=${e} close=${f} />`);return l`<div class="period">
		<div class="choice" role="group" aria-label="${pl(r)} when">
			${i.map(([f,d])=>l`<a href=${ye({since:f,before:""})}
				title=${f==="reload"?a:void 0} aria-current=${f===o&&!s}>${d}</a>`)}
		</div>
		<button class="link" onClick=${c}>Other times…</button>
		${o==="reload"&&l`<a href=${ye({since:"previous-reload"})}>Since the reload before</a>`}
	</div>`}function li(e=""){if(!$d(e))return"";let t=new Date(e);return new Date(t.getTime()-t.getTimezoneOffset()*6e4).toISOString().slice(0,16)}function ib({filter:e,close:t}){function n(s){s.preventDefault();
let r=new FormData(s.target),a=i=>r.get(i)?new Date(String(r.get(i))).toISOString():"";t(),io(ye({since:a("since"),before:a("before")}))}let o=li(new Date().toISOString());return l`<form onSubmit=${n}>
		<h2 id="question">${pl(e.state)} when?</h2>
		<${yn} label="Since">
			<input type="datetime-local" name="since" max=${o} defaultValue=${li(e.since)} />
		<//>
		<${yn} label="Before">
			<input type="datetime-local" name="before" max=${o} defaultValue=${li(e.before)} />
		<//>
		<p>Times are in ${Intl.DateTimeFormat().resolvedOptions().timeZone}. An empty field sets no limit.</p>
		<div class="actions">
			<button type="button" onClick=${t}>Cancel</button>
			<button class="primary">Show jobs</button>
		</div>
	</form>`}var bd={state:"State",queue:"Queue",q:"Search",id:"Id",name:"Class",name_contains:"Class contains",unnamed:"Class",tag:"Tag",group:"Group",text:"Payload contains",error:"Error contains",reason:"Reason",
dead_letter:"Failure notices",awaits_signal:"Waits for a signal",since:"since",before:"before"},_d={...Object.fromEntries(Object.keys(bd).map(e=>[e,null])),state:Object.keys(xt),unnamed:["1","true"],dead_letter:[
"1"],awaits_signal:["0"]};function wd(e){return e.id?e:{dead_letter:"0",...e}}function ml(e,t){return Object.entries(bd).filter(([n])=>e[n]).map(([n,o])=>{let s=e[n];if(n==="since"||n==="before")return{
key:n,label:`${pl(e.state)} ${o}`,value:hd(s)};if(n==="dead_letter"||n==="awaits_signal")return{key:n,label:o,value:s==="0"?"left out":"only these"};let r=xt[s];return{key:n,label:o,value:{state:r,unnamed:"\
none",reason:t||`group ${s}`}[n]??s}})}function ai(e){let t=["state","queue","name","name_contains","unnamed","reason","dead_letter","since","before"];return Object.keys(e).every(n=>t.includes(n))}var hl={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",effect:"Each becomes a new job in its queue. One with steps goes on from its failed step, or failed children.",skips:", had a uni\
que key that is taken, or had a parent that has gone on"},cb={...hl,effect:"Each becomes a new job in its queue. One with steps repeats them all, and pushes their jobs again.",options:{from_start:"tru\
e"}},gl={path:"jobs/run",verb:"Run",doing:"Making ready",done:"Made ready",effect:"Their delay, back-off or sleep ends now. A wait for a signal, other jobs or a paused class goes on.",skips:", or wait\
ed for a signal, other jobs or a paused class",options:{time_out_waits:"false"}},ub={...gl,effect:"Their delay, back-off or sleep ends now. Each wait for a signal times out, and its job then refuses t\
he signal. A wait for other jobs or a paused class goes on.",danger:!0,skips:", or waited for other jobs or a paused class",options:{time_out_waits:"true"}},$l={path:"jobs/delete",verb:"Delete",doing:"\
Deleting",done:"Deleted",effect:"This cannot be undone. Their unfinished children are cancelled.",danger:!0},fb={...$l,effect:"This cannot be undone. Their unfinished children go on."},db={...$l,verb:"\
Stop",doing:"Stopping",done:"Stopped",effect:`They are interrupted, and not tried again. Their unfinished children are cancelled. ${$f}`},pb=new Map([["failed",[hl,fb]],["delayed",[gl,$l]],["ready",[$l]],
["reserved",[db]]]),mb=new Map([[hl,{label:"Retry jobs with steps from the start",deed:cb}],[gl,{label:"Also time out the waits for a signal",deed:ub}]]);function yd({filter:e,reason:t}){return We()?pb.
get(e.state)?.map(n=>{let o=()=>Vn(s=>l`
			<${hb} deed=${n} filter=${e} reason=${t} close=${s} />
		`);return l`<button key=${n.verb} class=${n===hl?"primary":""} onClick=${o}>
			${n===gl?"Run all now\u2026":`${n.verb} all\u2026`}
		</button>`}):null}function $b(e){let t={matched:0,until:"",contents:fd(),share:0,done:0,skipped:0},[n,o]=j({phase:"counting",filter:e,...t}),s=ue(!1),r=e.q?{wide:"true"}:void 0;async function a(){let f=[
"queue","state","dead_letter","awaits_signal"],d=Object.keys(e).every(h=>f.includes(h))?"":1,m=n;try{for(let h="",$=0;h!==null&&!s.current;){let y=await Nn(le("jobs/count",{...m.filter,...r,contents:d,
cursor:h}));[h,$]=[y.next_cursor,$+y.scanned],y.contents&&dd(m.contents,y.contents);let{since:w,before:k}=y;m={...m,filter:{...m.filter,...w&&{since:w},...k&&{before:k}},matched:m.matched+y.count,until:m.
until||(y.until??""),share:$/(y.total||1)},o({...m,phase:h===null?"asking":"counting"})}}catch(h){o({...m,phase:"asking",matched:0,problem:rt(h)})}}async function i(f){let d={...n,phase:"acting"},m="";
try{for(;m!==null&&!s.current;){o(d);let h={...d.filter,...r,...f.options,until:d.until,...m&&{cursor:m}},$=await $e("POST",f.path,h);m=$.next_cursor,d={...d,done:d.done+$.count,skipped:d.skipped+($.skipped??
0)}}}catch(h){let $=rt(h);d={...d,done:d.done+$.count,problem:$}}o({...d,phase:"ended",stopped:m!==null}),ao()}let c=()=>{s.current=!0};return xe(()=>(a(),c),[]),{progress:n,act:i,halt:c}}function hb({
deed:e,filter:t,reason:n,close:o}){let[s,r]=j(e),a=mb.get(e),i=a&&l`<label class="option">
		<input type="checkbox" checked=${s!==e}
			onChange=${()=>r(s===e?a.deed:e)} />
		<span>${a.label}</span>
	</label>`;return l`<${gb} deed=${s} filter=${t} reason=${n} option=${i} close=${o} />`}function gb({deed:e,filter:t,reason:n,option:o,close:s}){let{progress:r,act:a,halt:i}=$b(t),{phase:c,matched:f,done:d,
skipped:m,stopped:h,problem:$}=r,y=W(f,"job"),w=c==="asking"&&f>0,k={...r.filter,queue:t.queue??"all queues"},T=ml(k,pd(r.contents)||n),x=ue(null);xe(()=>{(c==="counting"||c==="acting")&&x.current?.focus()},
[c]);let C={counting:"Counting\u2026",asking:f?`${e.verb} ${y}?`:$?"The jobs could not be counted":"No job matches",acting:`${e.doing} ${y}\u2026`,ended:`${e.done} ${W(d,"job")}`}[c],S=m?e.skips??"":"",
U=d<f?`The other ${W(f-d,"job")} had changed meanwhile${S}.`:"",q={counting:`${y} so far.`,asking:f?`${e.effect} Jobs that arrive from now on are left alone.`:"",acting:`${W(d,"job")} so far. It goes \
on while this stays open.`,ended:h?`It ended before all ${y} were done.`:U}[c];return l`<h2 id="question" aria-live="polite">${C}</h2>
		<${Zt} rows=${T.map(({label:ce,value:Y})=>[ce,l`<bdi>${Y}</bdi>`])} />
		${w&&r.contents.queues.size>0&&l`
			<${md} contents=${r.contents} total=${f} ofGroup=${!!t.reason} />
		`}
		<p>${q}</p>
		${w&&o}
		${c==="counting"&&l`<progress aria-label="Counted" value=${r.share}></progress>`}
		${c==="acting"&&l`<progress aria-label=${e.done} value=${(d+m)/f}></progress>`}
		${$&&l`<${V} tone="bad">${Me($.message)}<//>`}
		<div class="actions">
			<button ref=${x} onClick=${c==="acting"?i:s}>
				${c==="acting"?"Stop here":w||c==="counting"?"Cancel":"Close"}
			</button>
			${w&&l`<button class=${e.danger?"danger":"primary"} onClick=${()=>a(e)}>
				${e.verb} ${y}
			</button>`}
		</div>`}var vd=6,ii=100;function kd({queue:{queue:e,groups:t,limits:n}}){let[o,s]=j(!1),r=le(oe("queues",e,"groups"),{limit:o?ii:vd}),a=B(t>0?r:"",Te),{groups:i=[],total:c=0}=a.data??{},f=ue(!1);if(f.current||=
t>0||!!n.group_concurrency||!!n.group_rate,!f.current)return null;let d=c>vd&&l`<span>${W(c,"group")}</span>
		<button class="link" onClick=${()=>s(!o)}>
			${o?"Show fewer":c>ii?`Show ${M(ii)}`:"Show all"}
		</button>`;return l`<${L} title="Largest groups" aside=${d}>
		${t>0&&!a.data?l`<${ne} of=${a} />`:i.length===0&&l`<${se} title="No groups now">A group shows while it has jobs to run.<//>`}
		${i.length>0&&l`<${bb} queue=${e} groups=${i} />`}
	<//>`}function bb({queue:e,groups:t}){let n=[{title:"Group",cell:({group:o,held_until:s,waits_for:r})=>l`<div class="with-badge">
					<a class="row" href=${N("jobs",{queue:e,group:o})} title=${o}><bdi>${o}</bdi></a>
				</div>
				<p class=${s?"warn":"muted"}>
					${s?`Held for ${Oe(E(s)-lt())}`:rl(r)}
				</p>`},{title:"Ready",style:"number w6",cell:({group:o,pending:s})=>l`<${_n} n=${s} label="ready in ${o}"
				href=${N("jobs",{queue:e,group:o,state:"ready"})} />`},{title:xt.reserved,style:"number w6 small",cell:({group:o,reserved:s})=>l`<${_n} n=${s} label="running in ${o}"
				href=${N("jobs",{queue:e,group:o,state:"reserved"})} />`},We()&&{title:"Actions",style:"buttons w7",cell:o=>l`<${ci} queue=${e} group=${o.group} held=${!!o.held_until} style="small" />`}];return l`<${_e} label="Largest groups" columns=${n} rows=${t}
		id=${o=>o.group} />`}function ci({queue:e,group:t,held:n,style:o}){let s=async()=>(await $e("POST",oe("queues",e,"resume"),{group:t}),{text:`Resumed the group ${t}.`});return n?l`<${Je} verb="Resume" of="the group ${t}" act=${s} style=${o} />`:
l`<${Fn} label="Hold…" of="the group ${t}" style=${o} verb="Hold" act=${async a=>(await $e("POST",oe("queues",e,"pause"),{group:t,for:Number(a.for)}),`The group ${t} is held for ${Oe(Number(a.for))}\
.`)}
			title=${l`Hold the group <bdi>${t}</bdi>`}>
		<p>What runs now will finish. Its other jobs wait, and spend no attempt. The rest of ${e} goes on.</p>
		<${Do} />
	<//>`}function ui(e){let{data:t,problem:n}=B(le("forecasts",{queue:e}),Te);return o=>o.pending>0&&!n?t?.forecasts.find(s=>s.queue===o.queue):void 0}function _b(e){let t=e<60?5:e<3600?60:600;return Oe(Math.max(
Math.round(e/t),1)*t).replaceAll(" ","\xA0")}function fi({outlook:e,clears_in:t,per_minute:n}){switch(e){case"clears":return`clears in about ${_b(t??0)}`;case"grows":return`grows by ${nt(n)} a minute`;case"\
steady":return"hardly changes";case"unserved":return"stays without a worker";case"unknown":return"has no forecast yet";default:return`stays while ${e}`}}var wb="uplot",yb="u-hz",vb="u-vt",kb="u-title",xb="u-wrap",Sb="u-under",Tb="u-over",Ob="u-axis",Bo="u-off",Mb="u-select",Pb="u-cursor-x",Cb="u-cursor-y",Eb="u-cursor-pt",Nb="u-legend",Ab="u-live",Rb="\
u-inline",Lb="u-series",qb="u-marker",xd="u-label",Fb="u-value",mr="width",$r="height";var Sd="bottom",vs="left",di="right",Pi="#000",Td=Pi+"0",pi="mousemove",Od="mousedown",mi="mouseup",Md="mouseenter",Pd="mouseleave",Cd="dblclick",Db="resize",Ib="scroll",Ed="change",vl="dppxchange",Ci="\
--",Ps=typeof window<"u",_i=Ps?document:null,xs=Ps?window:null,Wb=Ps?navigator:null,Re,bl;function wi(){let e=devicePixelRatio;Re!=e&&(Re=e,bl&&vi(Ed,bl,wi),bl=matchMedia(`(min-resolution: ${Re-.001}d\
ppx) and (max-resolution: ${Re+.001}dppx)`),Ho(Ed,bl,wi),xs.dispatchEvent(new CustomEvent(vl)))}function en(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function yi(e,t){let n=e.classList;
n.contains(t)&&n.remove(t)}function Ze(e,t,n){e.style[t]=n+"px"}function vn(e,t,n,o){let s=_i.createElement(e);return t!=null&&en(s,t),n?.insertBefore(s,o),s}function fn(e,t){return vn("div",e,t)}var Nd=new WeakMap;
function Dn(e,t,n,o,s){let r="translate("+t+"px,"+n+"px)",a=Nd.get(e);r!=a&&(e.style.transform=r,Nd.set(e,r),t<0||n<0||t>o||n>s?en(e,Bo):yi(e,Bo))}var Ad=new WeakMap;function Rd(e,t,n){let o=t+n,s=Ad.
get(e);o!=s&&(Ad.set(e,o),e.style.background=t,e.style.borderColor=n)}var Ld=new WeakMap;function qd(e,t,n,o){let s=t+""+n,r=Ld.get(e);s!=r&&(Ld.set(e,s),e.style.height=n+"px",e.style.width=t+"px",e.style.
marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var Ei={passive:!0},Bb={...Ei,capture:!0};function Ho(e,t,n,o){t.addEventListener(e,n,o?Bb:Ei)}function vi(e,t,n,o){t.removeEventListener(e,n,
Ei)}Ps&&wi();function kn(e,t,n,o){let s;n=n||0,o=o||t.length-1;let r=o<=2147483647;for(;o-n>1;)s=r?n+o>>1:tn((n+o)/2),t[s]<e?n=s:o=s;return e-t[n]<=t[o]-e?n:o}function up(e){return(n,o,s)=>{let r=-1,a=-1;
for(let i=o;i<=s;i++)if(e(n[i])){r=i;break}for(let i=s;i>=o;i--)if(e(n[i])){a=i;break}return[r,a]}}var fp=e=>e!=null,dp=e=>e!=null&&e>0,Sl=up(fp),Hb=up(dp);function jb(e,t,n,o=0,s=!1){let r=s?Hb:Sl,a=s?
dp:fp;[t,n]=r(e,t,n);let i=e[t],c=e[t];if(t>-1)if(o==1)i=e[t],c=e[n];else if(o==-1)i=e[n],c=e[t];else for(let f=t;f<=n;f++){let d=e[f];a(d)&&(d<i?i=d:d>c&&(c=d))}return[i??He,c??-He]}function Tl(e,t,n,o){
let s=Id(e),r=Id(t);e==t&&(s==-1?(e*=n,t/=n):(e/=n,t*=n));let a=n==10?Qn:pp,i=s==1?tn:dn,c=r==1?dn:tn,f=i(a(ht(e))),d=c(a(ht(t))),m=Ss(n,f),h=Ss(n,d);return n==10&&(f<0&&(m=je(m,-f)),d<0&&(h=je(h,-d))),
o||n==2?(e=m*s,t=h*r):(e=gp(e,m),t=Ol(t,h)),[e,t]}function Ni(e,t,n,o){let s=Tl(e,t,n,o);return e==0&&(s[0]=0),t==0&&(s[1]=0),s}var Ai=.1,Fd={mode:3,pad:Ai},gr={pad:0,soft:null,mode:0},zb={min:gr,max:gr};
function kl(e,t,n,o){return Ml(n)?Dd(e,t,n):(gr.pad=n,gr.soft=o?0:null,gr.mode=o?3:0,Dd(e,t,zb))}function Ne(e,t){return e??t}function Ub(e,t,n){for(t=Ne(t,0),n=Ne(n,e.length-1);t<=n;){if(e[t]!=null)return!0;
t++}return!1}function Dd(e,t,n){let o=n.min,s=n.max,r=Ne(o.pad,0),a=Ne(s.pad,0),i=Ne(o.hard,-He),c=Ne(s.hard,He),f=Ne(o.soft,He),d=Ne(s.soft,-He),m=Ne(o.mode,0),h=Ne(s.mode,0),$=t-e,y=Qn($),w=Wt(ht(e),
ht(t)),k=Qn(w),T=ht(k-y);($<1e-24||T>10)&&($=0,(e==0||t==0)&&($=1e-24,m==2&&f!=He&&(r=0),h==2&&d!=-He&&(a=0)));let x=$||w||1e3,C=Qn(x),S=Ss(10,tn(C)),U=x*($==0?e==0?.1:1:r),q=je(gp(e-U,S/10),24),ce=e>=
f&&(m==1||m==3&&q<=f||m==2&&q>=f)?f:He,Y=Wt(i,q<ce&&e>=ce?ce:xn(ce,q)),me=x*($==0?t==0?.1:1:a),Z=je(Ol(t+me,S/10),24),R=t<=d&&(h==1||h==3&&Z>=d||h==2&&Z<=d)?d:-He,X=xn(c,Z>R&&t<=R?R:Wt(R,Z));return Y==
X&&Y==0&&(X=100),[Y,X]}var Vb=new Intl.NumberFormat(Ps?Wb.language:"en-US"),Ri=e=>Vb.format(e),nn=Math,yl=nn.PI,ht=nn.abs,tn=nn.floor,$t=nn.round,dn=nn.ceil,xn=nn.min,Wt=nn.max,Ss=nn.pow,Id=nn.sign,Qn=nn.
log10,pp=nn.log2,Jb=(e,t=1)=>nn.sinh(e)*t,$i=(e,t=1)=>nn.asinh(e/t),He=1/0;function Wd(e){return(Qn((e^e>>31)-(e>>31))|0)+1}function ki(e,t,n){return xn(Wt(e,t),n)}function mp(e){return typeof e=="fun\
ction"}function ve(e){return mp(e)?e:()=>e}var Gb=()=>{},$p=e=>e,hp=(e,t)=>t,Qb=e=>null,Bd=e=>!0,Hd=(e,t)=>e==t,Kb=/\.\d*?(?=9{6,}|0{6,})/gm,jo=e=>{if(_p(e)||$o.has(e))return e;let t=`${e}`,n=t.match(
Kb);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[s,r]=t.split("e");return+`${jo(s)}e${r}`}return je(e,o)};function Io(e,t){return jo(je(jo(e/t))*t)}function Ol(e,t){return jo(dn(
jo(e/t))*t)}function gp(e,t){return jo(tn(jo(e/t))*t)}function je(e,t=0){if(_p(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return $t(o)/n}var $o=new Map;function bp(e){return((""+e).split(".")[1]||
"").length}function _r(e,t,n,o){let s=[],r=o.map(bp);for(let a=t;a<n;a++){let i=ht(a),c=je(Ss(e,a),i);for(let f=0;f<o.length;f++){let d=e==10?+`${o[f]}e${a}`:o[f]*c,m=(a>=0?0:i)+(a>=r[f]?0:r[f]),h=e==
10?d:je(d,m);s.push(h),$o.set(h,m)}}return s}var br={},Li=[],Ts=[null,null],mo=Array.isArray,_p=Number.isInteger,Yb=e=>e===void 0;function jd(e){return typeof e=="string"}function Ml(e){let t=!1;if(e!=
null){let n=e.constructor;t=n==null||n==Object}return t}function Zb(e){return e!=null&&typeof e=="object"}var Xb=Object.getPrototypeOf(Uint8Array),wp="__proto__";function Os(e,t=Ml){let n;if(mo(e)){let o=e.
find(s=>s!=null);if(mo(o)||t(o)){n=Array(e.length);for(let s=0;s<e.length;s++)n[s]=Os(e[s],t)}else n=e.slice()}else if(e instanceof Xb)n=e.slice();else if(t(e)){n={};for(let o in e)o!=wp&&(n[o]=Os(e[o],
t))}else n=e;return n}function dt(e){let t=arguments;for(let n=1;n<t.length;n++){let o=t[n];for(let s in o)s!=wp&&(Ml(e[s])?dt(e[s],Os(o[s])):e[s]=Os(o[s]))}return e}var e0=0,t0=1,n0=2;function o0(e,t,n){
for(let o=0,s,r=-1;o<t.length;o++){let a=t[o];if(a>r){for(s=a-1;s>=0&&e[s]==null;)e[s--]=null;for(s=a+1;s<n&&e[s]==null;)e[r=s++]=null}}}function s0(e,t){if(a0(e)){let a=e[0].slice();for(let i=1;i<e.length;i++)
a.push(...e[i].slice(1));return i0(a[0])||(a=l0(a)),a}let n=new Set;for(let a=0;a<e.length;a++){let c=e[a][0],f=c.length;for(let d=0;d<f;d++)n.add(c[d])}let o=[Array.from(n).sort((a,i)=>a-i)],s=o[0].length,
r=new Map;for(let a=0;a<s;a++)r.set(o[0][a],a);for(let a=0;a<e.length;a++){let i=e[a],c=i[0];for(let f=1;f<i.length;f++){let d=i[f],m=Array(s).fill(void 0),h=t?t[a][f]:t0,$=[];for(let y=0;y<d.length;y++){
let w=d[y],k=r.get(c[y]);w===null?h!=e0&&(m[k]=w,h==n0&&$.push(k)):m[k]=w}o0(m,$,s),o.push(m)}}return o}var r0=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function l0(e){let t=e[0],
n=t.length,o=Array(n);for(let r=0;r<o.length;r++)o[r]=r;o.sort((r,a)=>t[r]-t[a]);let s=[];for(let r=0;r<e.length;r++){let a=e[r],i=Array(n);for(let c=0;c<n;c++)i[c]=a[o[c]];s.push(i)}return s}function a0(e){
let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let s=e[o][0];if(s.length!=n)return!1;if(s!=t){for(let r=0;r<n;r++)if(s[r]!=t[r])return!1}}return!0}function i0(e,t=100){let n=e.length;if(n<=1)return!0;
let o=0,s=n-1;for(;o<=s&&e[o]==null;)o++;for(;s>=o&&e[s]==null;)s--;if(s<=o)return!0;let r=Wt(1,tn((s-o+1)/t));for(let a=e[o],i=o+r;i<=s;i+=r){let c=e[i];if(c!=null){if(c<=a)return!1;a=c}}return!0}var yp=[
"January","February","March","April","May","June","July","August","September","October","November","December"],vp=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function kp(e){
return e.slice(0,3)}var c0=vp.map(kp),u0=yp.map(kp),f0={MMMM:yp,MMM:u0,WWWW:vp,WWW:c0};function pr(e){return(e<10?"0":"")+e}function d0(e){return(e<10?"00":e<100?"0":"")+e}var p0={YYYY:e=>e.getFullYear(),
YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>pr(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>pr(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.
getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>pr(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.
getHours()>=12?"p":"a",mm:e=>pr(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>pr(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>d0(e.getMilliseconds())};function qi(e,t){t=t||f0;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
s;for(;s=o.exec(e);)n.push(s[0][0]=="{"?p0[s[1]]:s[0]);return r=>{let a="";for(let i=0;i<n.length;i++)a+=typeof n[i]=="string"?n[i]:n[i](r,t);return a}}var m0=new Intl.DateTimeFormat().resolvedOptions().
timeZone;function $0(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==m0?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),
n}var xp=e=>e%1==0,xl=[1,2,2.5,5],h0=_r(10,-32,0,xl),Sp=_r(10,0,32,xl),g0=Sp.filter(xp),Wo=h0.concat(Sp),Fi=`
`,Tp="{YYYY}",zd=Fi+Tp,Op="{M}/{D}",hr=Fi+Op,_l=hr+"/{YY}",Mp="{aa}",b0="{h}:{mm}",ks=b0+Mp,Ud=Fi+ks,Vd=":{ss}",qe=null;function Pp(e){let t=e*1e3,n=t*60,o=n*60,s=o*24,r=s*30,a=s*365,c=(e==1?_r(10,0,3,
xl).filter(xp):_r(10,-3,0,xl)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,s,s*2,s*3,s*4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,r,r*2,r*3,r*4,r*6,a,a*2,a*5,a*10,a*25,a*50,a*100]),
f=[[a,Tp,qe,qe,qe,qe,qe,qe,1],[s*28,"{MMM}",zd,qe,qe,qe,qe,qe,1],[s,Op,zd,qe,qe,qe,qe,qe,1],[o,"{h}"+Mp,_l,qe,hr,qe,qe,qe,1],[n,ks,_l,qe,hr,qe,qe,qe,1],[t,Vd,_l+" "+ks,qe,hr+" "+ks,qe,Ud,qe,1],[e,Vd+"\
.{fff}",_l+" "+ks,qe,hr+" "+ks,qe,Ud,qe,1]];function d(m){return(h,$,y,w,k,T)=>{let x=[],C=k>=a,S=k>=r&&k<a,U=m(y),q=je(U*e,3),ce=hi(U.getFullYear(),C?0:U.getMonth(),S||C?1:U.getDate()),Y=je(ce*e,3);if(S||
C){let me=S?k/r:0,Z=C?k/a:0,R=q==Y?q:je(hi(ce.getFullYear()+Z,ce.getMonth()+me,1)*e,3),X=new Date($t(R/e)),D=X.getFullYear(),te=X.getMonth();for(let K=0;R<=w;K++){let ke=hi(D+Z*K,te+me*K,1),Q=ke-m(je(
ke*e,3));R=je((+ke+Q)*e,3),R<=w&&x.push(R)}}else{let me=k>=s?s:k,Z=tn(y)-tn(q),R=Y+Z+Ol(q-Y,me);x.push(R);let X=m(R),D=X.getHours()+X.getMinutes()/n+X.getSeconds()/o,te=k/o,K=h.axes[$]._space,ke=T/K;for(;R=
je(R+k,e==1?0:3),!(R>w);)if(te>1){let Q=tn(je(D+te,6))%24,Pe=m(R).getHours()-Q;Pe>1&&(Pe=-1),R-=Pe*o,D=(D+te)%24;let Fe=x[x.length-1];je((R-Fe)/k,3)*ke>=.7&&x.push(R)}else x.push(R)}return x}}return[c,
f,d]}var[_0,w0,y0]=Pp(1),[v0,k0,x0]=Pp(.001);_r(2,-53,53,[1]);function Jd(e,t){return e.map(n=>n.map((o,s)=>s==0||s==8||o==null?o:t(s==1||n[8]==0?o:n[1]+o)))}function Gd(e,t){return(n,o,s,r,a)=>{let i=t.
find(y=>a>=y[0])||t[t.length-1],c,f,d,m,h,$;return o.map(y=>{let w=e(y),k=w.getFullYear(),T=w.getMonth(),x=w.getDate(),C=w.getHours(),S=w.getMinutes(),U=w.getSeconds(),q=k!=c&&i[2]||T!=f&&i[3]||x!=d&&
i[4]||C!=m&&i[5]||S!=h&&i[6]||U!=$&&i[7]||i[1];return c=k,f=T,d=x,m=C,h=S,$=U,q(w)})}}function S0(e,t){let n=qi(t);return(o,s,r,a,i)=>s.map(c=>n(e(c)))}function hi(e,t,n){return new Date(e,t,n)}function Qd(e,t){
return t(e)}var T0="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Kd(e,t){return(n,o,s,r)=>r==null?Ci:t(e(o))}function O0(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?n.points.stroke(e,
t):null}function M0(e,t){return e.series[t].fill(e,t)}var P0={show:!0,live:!0,isolate:!1,mount:Gb,markers:{show:!0,width:2,stroke:O0,fill:M0,dash:"solid"},idx:null,idxs:null,values:[]};function C0(e,t){
let n=e.cursor.points,o=fn(),s=n.size(e,t);Ze(o,mr,s),Ze(o,$r,s);let r=s/-2;Ze(o,"marginLeft",r),Ze(o,"marginTop",r);let a=n.width(e,t,s);return a&&Ze(o,"borderWidth",a),o}function E0(e,t){let n=e.series[t].
points;return n._fill||n._stroke}function N0(e,t){let n=e.series[t].points;return n._stroke||n._fill}function A0(e,t){return e.series[t].points.size}var gi=[0,0];function R0(e,t,n){return gi[0]=t,gi[1]=
n,gi}function wl(e,t,n,o=!0){return s=>{s.button==0&&(!o||s.target==t)&&n(s)}}function bi(e,t,n,o=!0){return s=>{(!o||s.target==t)&&n(s)}}var L0={show:!0,x:!0,y:!0,lock:!1,move:R0,points:{one:!1,show:C0,
size:A0,width:0,stroke:N0,fill:E0},bind:{mousedown:wl,mouseup:wl,click:wl,dblclick:wl,mousemove:bi,mouseleave:bi,mouseenter:bi},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),
t.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,s)=>o-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},Cp={show:!0,
stroke:"rgba(0,0,0,0.07)",width:2},Di=dt({},Cp,{filter:hp}),Ep=dt({},Di,{size:10}),Np=dt({},Cp,{show:!1}),Ii='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", s\
ans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',Ap="bold "+Ii,Rp=1.5,Yd={show:!0,scale:"x",stroke:Pi,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Ap,
side:2,grid:Di,ticks:Ep,border:Np,font:Ii,lineGap:Rp,rotate:0},q0="Value",F0="Time",Zd={show:!0,scale:"x",auto:!1,sorted:1,min:He,max:-He,idxs:[]};function D0(e,t,n,o,s){return t.map(r=>r==null?"":Ri(
r))}function I0(e,t,n,o,s,r,a){let i=[],c=$o.get(s)||0;n=a?n:je(Ol(n,s),c);for(let f=n;f<=o;f=je(f+s,c))i.push(Object.is(f,-0)?0:f);return i}function xi(e,t,n,o,s,r,a){let i=[],c=e.scales[e.axes[t].scale].
log,f=c==10?Qn:pp,d=tn(f(n));s=Ss(c,d),c==10&&(s=Wo[kn(s,Wo)]);let m=n,h=s*c;c==10&&(h=Wo[kn(h,Wo)]);do i.push(m),m=m+s,c==10&&!$o.has(m)&&(m=je(m,$o.get(s))),m>=h&&(s=m,h=s*c,c==10&&(h=Wo[kn(h,Wo)]));while(m<=
o);return i}function W0(e,t,n,o,s,r,a){let c=e.scales[e.axes[t].scale].asinh,f=o>c?xi(e,t,Wt(c,n),o,s):[c],d=o>=0&&n<=0?[0]:[];return(n<-c?xi(e,t,Wt(c,-o),-n,s):[c]).reverse().map(h=>-h).concat(d,f)}var Lp=/./,
B0=/[12357]/,H0=/[125]/,Xd=/1/,Si=(e,t,n,o)=>e.map((s,r)=>t==4&&s==0||r%o==0&&n.test(s.toExponential()[s<0?1:0])?s:null);function j0(e,t,n,o,s){let r=e.axes[n],a=r.scale,i=e.scales[a],c=e.valToPos,f=r.
_space,d=c(10,a),m=c(9,a)-d>=f?Lp:c(7,a)-d>=f?B0:c(5,a)-d>=f?H0:Xd;if(m==Xd){let h=ht(c(1,a)-d);if(h<f)return Si(t.slice().reverse(),i.distr,m,dn(f/h)).reverse()}return Si(t,i.distr,m,1)}function z0(e,t,n,o,s){
let r=e.axes[n],a=r.scale,i=r._space,c=e.valToPos,f=ht(c(1,a)-c(2,a));return f<i?Si(t.slice().reverse(),3,Lp,dn(i/f)).reverse():t}function U0(e,t,n,o){return o==null?Ci:t==null?"":Ri(t)}var ep={show:!0,
scale:"y",stroke:Pi,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Ap,side:3,grid:Di,ticks:Ep,border:Np,font:Ii,lineGap:Rp,rotate:0};function V0(e,t){let n=3+(e||1)*2;return je(n*t,
3)}function J0(e,t){let{scale:n,idxs:o}=e.series[0],s=e._data[0],r=e.valToPos(s[o[0]],n,!0),a=e.valToPos(s[o[1]],n,!0),i=ht(a-r),c=e.series[t],f=i/(c.points.space*Re);return o[1]-o[0]<=f}var tp={scale:null,
auto:!0,sorted:0,min:He,max:-He},qp=(e,t,n,o,s)=>s,np={show:!0,auto:!0,sorted:0,gaps:qp,alpha:1,facets:[dt({},tp,{scale:"x"}),dt({},tp,{scale:"y"})]},op={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:qp,alpha:1,points:{show:J0,filter:null},values:null,min:He,max:-He,idxs:[],path:null,clip:null};function G0(e,t,n,o,s){return n/10}var Fp={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,
dir:1,ori:0},Q0=dt({},Fp,{time:!1,ori:1}),sp={};function Dp(e,t){let n=sp[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},unsub(o){n.plots=n.plots.filter(s=>s!=o)},pub(o,s,r,a,i,c,f){for(let d=0;d<
n.plots.length;d++)n.plots[d]!=s&&n.plots[d].pub(o,s,r,a,i,c,f)}},e!=null&&(sp[e]=n)),n}var Ms=1,Ti=2;function zo(e,t,n){let o=e.mode,s=e.series[t],r=o==2?e._data[t]:e._data,a=e.scales,i=e.bbox,c=r[0],
f=o==2?r[1]:r[t],d=o==2?a[s.facets[0].scale]:a[e.series[0].scale],m=o==2?a[s.facets[1].scale]:a[s.scale],h=i.left,$=i.top,y=i.width,w=i.height,k=e.valToPosH,T=e.valToPosV;return d.ori==0?n(s,c,f,d,m,k,
T,h,$,y,w,Cl,Cs,Nl,Wp,Hp):n(s,c,f,d,m,T,k,$,h,w,y,El,Es,Hi,Bp,jp)}function Wi(e,t){let n=0,o=0,s=Ne(e.bands,Li);for(let r=0;r<s.length;r++){let a=s[r];a.series[0]==t?n=a.dir:a.series[1]==t&&(a.dir==1?
o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function K0(e,t,n,o,s){let r=e.mode,a=e.series[t],i=r==2?a.facets[1].scale:a.scale,c=e.scales[i];return s==-1?c.min:s==1?c.max:c.distr==3?c.dir==1?c.min:c.
max:0}function Kn(e,t,n,o,s,r){return zo(e,t,(a,i,c,f,d,m,h,$,y,w,k)=>{let T=a.pxRound,x=f.dir*(f.ori==0?1:-1),C=f.ori==0?Cs:Es,S,U;x==1?(S=n,U=o):(S=o,U=n);let q=T(m(i[S],f,w,$)),ce=T(h(c[S],d,k,y)),
Y=T(m(i[U],f,w,$)),me=T(h(r==1?d.max:d.min,d,k,y)),Z=new Path2D(s);return C(Z,Y,me),C(Z,q,me),C(Z,q,ce),Z})}function Pl(e,t,n,o,s,r){let a=null;if(e.length>0){a=new Path2D;let i=t==0?Nl:Hi,c=n;for(let m=0;m<
e.length;m++){let h=e[m];if(h[1]>h[0]){let $=h[0]-c;$>0&&i(a,c,o,$,o+r),c=h[1]}}let f=n+s-c,d=10;f>0&&i(a,c,o-d/2,f,o+r+d)}return a}function Y0(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}
function Bi(e,t,n,o,s,r,a){let i=[],c=e.length;for(let f=s==1?n:o;f>=n&&f<=o;f+=s)if(t[f]===null){let m=f,h=f;if(s==1)for(;++f<=o&&t[f]===null;)h=f;else for(;--f>=n&&t[f]===null;)h=f;let $=r(e[m]),y=h==
m?$:r(e[h]),w=m-s;$=a<=0&&w>=0&&w<c?r(e[w]):$;let T=h+s;y=a>=0&&T>=0&&T<c?r(e[T]):y,y>=$&&i.push([$,y])}return i}function rp(e){return e==0?$p:e==1?$t:t=>Io(t,e)}function Ip(e){let t=e==0?Cl:El,n=e==0?
(s,r,a,i,c,f)=>{s.arcTo(r,a,i,c,f)}:(s,r,a,i,c,f)=>{s.arcTo(a,r,c,i,f)},o=e==0?(s,r,a,i,c)=>{s.rect(r,a,i,c)}:(s,r,a,i,c)=>{s.rect(a,r,c,i)};return(s,r,a,i,c,f=0,d=0)=>{f==0&&d==0?o(s,r,a,i,c):(f=xn(f,
i/2,c/2),d=xn(d,i/2,c/2),t(s,r+f,a),n(s,r+i,a,r+i,a+c,f),n(s,r+i,a+c,r,a+c,d),n(s,r,a+c,r,a,d),n(s,r,a,r+i,a,f),s.closePath())}}var Cl=(e,t,n)=>{e.moveTo(t,n)},El=(e,t,n)=>{e.moveTo(n,t)},Cs=(e,t,n)=>{
e.lineTo(t,n)},Es=(e,t,n)=>{e.lineTo(n,t)},Nl=Ip(0),Hi=Ip(1),Wp=(e,t,n,o,s,r)=>{e.arc(t,n,o,s,r)},Bp=(e,t,n,o,s,r)=>{e.arc(n,t,o,s,r)},Hp=(e,t,n,o,s,r,a)=>{e.bezierCurveTo(t,n,o,s,r,a)},jp=(e,t,n,o,s,r,a)=>{
e.bezierCurveTo(n,t,s,o,a,r)};function zp(e){return(t,n,o,s,r)=>zo(t,n,(a,i,c,f,d,m,h,$,y,w,k)=>{let{pxRound:T,points:x}=a,C,S;f.ori==0?(C=Cl,S=Wp):(C=El,S=Bp);let U=je(x.width*Re,3),q=(x.size-x.width)/
2*Re,ce=je(q*2,3),Y=new Path2D,me=new Path2D,{left:Z,top:R,width:X,height:D}=t.bbox;Nl(me,Z-ce,R-ce,X+ce*2,D+ce*2);let te=K=>{if(c[K]!=null){let ke=T(m(i[K],f,w,$)),Q=T(h(c[K],d,k,y));C(Y,ke+q,Q),S(Y,
ke,Q,q,0,yl*2)}};if(r)r.forEach(te);else for(let K=o;K<=s;K++)te(K);return{stroke:U>0?Y:null,fill:Y,clip:me,flags:Ms|Ti}})}function Up(e){return(t,n,o,s,r,a)=>{o!=s&&(r!=o&&a!=o&&e(t,n,o),r!=s&&a!=s&&
e(t,n,s),e(t,n,a))}}var Z0=Up(Cs),X0=Up(Es);function Vp(e){let t=Ne(e?.alignGaps,0);return(n,o,s,r)=>zo(n,o,(a,i,c,f,d,m,h,$,y,w,k)=>{[s,r]=Sl(c,s,r);let T=a.pxRound,x=D=>T(m(D,f,w,$)),C=D=>T(h(D,d,k,
y)),S,U;f.ori==0?(S=Cs,U=Z0):(S=Es,U=X0);let q=f.dir*(f.ori==0?1:-1),ce={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Ms},Y=ce.stroke,me=!1;if(r-s>=w*4){let D=J=>n.posToVal(J,f.key,
!0),te=null,K=null,ke,Q,Bt,Xe=x(i[q==1?s:r]),Pe=x(i[s]),Fe=x(i[r]),he=D(q==1?Pe+1:Fe-1);for(let J=q==1?s:r;J>=s&&J<=r;J+=q){let pt=i[J],et=(q==1?pt<he:pt>he)?Xe:x(pt),Le=c[J];et==Xe?Le!=null?(Q=Le,te==
null?(S(Y,et,C(Q)),ke=te=K=Q):Q<te?te=Q:Q>K&&(K=Q)):Le===null&&(me=!0):(te!=null&&U(Y,Xe,C(te),C(K),C(ke),C(Q)),Le!=null?(Q=Le,S(Y,et,C(Q)),te=K=ke=Q):(te=K=null,Le===null&&(me=!0)),Xe=et,he=D(Xe+q))}
te!=null&&te!=K&&Bt!=Xe&&U(Y,Xe,C(te),C(K),C(ke),C(Q))}else for(let D=q==1?s:r;D>=s&&D<=r;D+=q){let te=c[D];te===null?me=!0:te!=null&&S(Y,x(i[D]),C(te))}let[R,X]=Wi(n,o);if(a.fill!=null||R!=0){let D=ce.
fill=new Path2D(Y),te=a.fillTo(n,o,a.min,a.max,R),K=C(te),ke=x(i[s]),Q=x(i[r]);q==-1&&([Q,ke]=[ke,Q]),S(D,Q,K),S(D,ke,K)}if(!a.spanGaps){let D=[];me&&D.push(...Bi(i,c,s,r,q,x,t)),ce.gaps=D=a.gaps(n,o,
s,r,D),ce.clip=Pl(D,f.ori,$,y,w,k)}return X!=0&&(ce.band=X==2?[Kn(n,o,s,r,Y,-1),Kn(n,o,s,r,Y,1)]:Kn(n,o,s,r,Y,X)),ce})}function e_(e){let t=Ne(e.align,1),n=Ne(e.ascDesc,!1),o=Ne(e.alignGaps,0),s=Ne(e.
extend,!1);return(r,a,i,c)=>zo(r,a,(f,d,m,h,$,y,w,k,T,x,C)=>{[i,c]=Sl(m,i,c);let S=f.pxRound,{left:U,width:q}=r.bbox,ce=Pe=>S(y(Pe,h,x,k)),Y=Pe=>S(w(Pe,$,C,T)),me=h.ori==0?Cs:Es,Z={stroke:new Path2D,fill:null,
clip:null,band:null,gaps:null,flags:Ms},R=Z.stroke,X=h.dir*(h.ori==0?1:-1),D=Y(m[X==1?i:c]),te=ce(d[X==1?i:c]),K=te,ke=te;s&&t==-1&&(ke=U,me(R,ke,D)),me(R,te,D);for(let Pe=X==1?i:c;Pe>=i&&Pe<=c;Pe+=X){
let Fe=m[Pe];if(Fe==null)continue;let he=ce(d[Pe]),J=Y(Fe);t==1?me(R,he,D):me(R,K,J),me(R,he,J),D=J,K=he}let Q=K;s&&t==1&&(Q=U+q,me(R,Q,D));let[Bt,Xe]=Wi(r,a);if(f.fill!=null||Bt!=0){let Pe=Z.fill=new Path2D(
R),Fe=f.fillTo(r,a,f.min,f.max,Bt),he=Y(Fe);me(Pe,Q,he),me(Pe,ke,he)}if(!f.spanGaps){let Pe=[];Pe.push(...Bi(d,m,i,c,X,ce,o));let Fe=f.width*Re/2,he=n||t==1?Fe:-Fe,J=n||t==-1?-Fe:Fe;Pe.forEach(pt=>{pt[0]+=
he,pt[1]+=J}),Z.gaps=Pe=f.gaps(r,a,i,c,Pe),Z.clip=Pl(Pe,h.ori,k,T,x,C)}return Xe!=0&&(Z.band=Xe==2?[Kn(r,a,i,c,R,-1),Kn(r,a,i,c,R,1)]:Kn(r,a,i,c,R,Xe)),Z})}function lp(e,t,n,o,s,r,a=He){if(e.length>1){
let i=null;for(let c=0,f=1/0;c<e.length;c++)if(t[c]!==void 0){if(i!=null){let d=ht(e[c]-e[i]);d<f&&(f=d,a=ht(n(e[c],o,s,r)-n(e[i],o,s,r)))}i=c}}return a}function t_(e){e=e||br;let t=Ne(e.size,[.6,He,1]),
n=e.align||0,o=e.gap||0,s=e.radius;s=s==null?[0,0]:typeof s=="number"?[s,0]:s;let r=ve(s),a=1-t[0],i=Ne(t[1],He),c=Ne(t[2],1),f=Ne(e.disp,br),d=Ne(e.each,$=>{}),{fill:m,stroke:h}=f;return($,y,w,k)=>zo(
$,y,(T,x,C,S,U,q,ce,Y,me,Z,R)=>{let X=T.pxRound,D=n,te=o*Re,K=i*Re,ke=c*Re,Q,Bt;S.ori==0?[Q,Bt]=r($,y):[Bt,Q]=r($,y);let Xe=S.dir*(S.ori==0?1:-1),Pe=S.ori==0?Nl:Hi,Fe=S.ori==0?d:(H,ze,mt,Go,bo,Tn,_o)=>{
d(H,ze,mt,bo,Go,_o,Tn)},he=Ne($.bands,Li).find(H=>H.series[0]==y),J=he!=null?he.dir:0,pt=T.fillTo($,y,T.min,T.max,J),At=X(ce(pt,U,R,me)),et,Le,pn,Vt=Z,st=X(T.width*Re),Sn=!1,Wn=null,on=null,eo=null,Uo=null;
m!=null&&(st==0||h!=null)&&(Sn=!0,Wn=m.values($,y,w,k),on=new Map,new Set(Wn).forEach(H=>{H!=null&&on.set(H,new Path2D)}),st>0&&(eo=h.values($,y,w,k),Uo=new Map,new Set(eo).forEach(H=>{H!=null&&Uo.set(
H,new Path2D)})));let{x0:Vo,size:Ds}=f;if(Vo!=null&&Ds!=null){D=1,x=Vo.values($,y,w,k),Vo.unit==2&&(x=x.map(mt=>$.posToVal(Y+mt*Z,S.key,!0)));let H=Ds.values($,y,w,k);Ds.unit==2?Le=H[0]*Z:Le=q(H[0],S,
Z,Y)-q(0,S,Z,Y),Vt=lp(x,C,q,S,Z,Y,Vt),pn=Vt-Le+te}else Vt=lp(x,C,q,S,Z,Y,Vt),pn=Vt*a+te,Le=Vt-pn;pn<1&&(pn=0),st>=Le/2&&(st=0),pn<5&&(X=$p);let yr=pn>0,ho=Vt-pn-(yr?st:0);Le=X(ki(ho,ke,K)),et=(D==0?Le/
2:D==Xe?0:Le)-D*Xe*((D==0?te/2:0)+(yr?st/2:0));let Rt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},Jo=Sn?null:new Path2D,Bn=null;if(he!=null)Bn=$.data[he.series[1]];else{let{y0:H,y1:ze}=f;
H!=null&&ze!=null&&(C=ze.values($,y,w,k),Bn=H.values($,y,w,k))}let go=Q*Le,pe=Bt*Le;for(let H=Xe==1?w:k;H>=w&&H<=k;H+=Xe){let ze=C[H];if(ze==null)continue;if(Bn!=null){let Ht=Bn[H]??0;if(ze-Ht==0)continue;
At=ce(Ht,U,R,me)}let mt=S.distr!=2||f!=null?x[H]:H,Go=q(mt,S,Z,Y),bo=ce(Ne(ze,pt),U,R,me),Tn=X(Go-et),_o=X(Wt(bo,At)),Jt=X(xn(bo,At)),sn=_o-Jt;if(ze!=null){let Ht=ze<0?pe:go,mn=ze<0?go:pe;Sn?(st>0&&eo[H]!=
null&&Pe(Uo.get(eo[H]),Tn,Jt+tn(st/2),Le,Wt(0,sn-st),Ht,mn),Wn[H]!=null&&Pe(on.get(Wn[H]),Tn,Jt+tn(st/2),Le,Wt(0,sn-st),Ht,mn)):Pe(Jo,Tn,Jt+tn(st/2),Le,Wt(0,sn-st),Ht,mn),Fe($,y,H,Tn-st/2,Jt,Le+st,sn)}}
return st>0?Rt.stroke=Sn?Uo:Jo:Sn||(Rt._fill=T.width==0?T._fill:T._stroke??T._fill,Rt.width=0),Rt.fill=Sn?on:Jo,Rt})}function n_(e,t){let n=Ne(t?.alignGaps,0);return(o,s,r,a)=>zo(o,s,(i,c,f,d,m,h,$,y,w,k,T)=>{
[r,a]=Sl(f,r,a);let x=i.pxRound,C=Q=>x(h(Q,d,k,y)),S=Q=>x($(Q,m,T,w)),U,q,ce;d.ori==0?(U=Cl,ce=Cs,q=Hp):(U=El,ce=Es,q=jp);let Y=d.dir*(d.ori==0?1:-1),me=C(c[Y==1?r:a]),Z=me,R=[],X=[];for(let Q=Y==1?r:
a;Q>=r&&Q<=a;Q+=Y)if(f[Q]!=null){let Xe=c[Q],Pe=C(Xe);R.push(Z=Pe),X.push(S(f[Q]))}let D={stroke:e(R,X,U,ce,q,x),fill:null,clip:null,band:null,gaps:null,flags:Ms},te=D.stroke,[K,ke]=Wi(o,s);if(i.fill!=
null||K!=0){let Q=D.fill=new Path2D(te),Bt=i.fillTo(o,s,i.min,i.max,K),Xe=S(Bt);ce(Q,Z,Xe),ce(Q,me,Xe)}if(!i.spanGaps){let Q=[];Q.push(...Bi(c,f,r,a,Y,C,n)),D.gaps=Q=i.gaps(o,s,r,a,Q),D.clip=Pl(Q,d.ori,
y,w,k,T)}return ke!=0&&(D.band=ke==2?[Kn(o,s,r,a,te,-1),Kn(o,s,r,a,te,1)]:Kn(o,s,r,a,te,ke)),D})}function o_(e){return n_(s_,e)}function s_(e,t,n,o,s,r){let a=e.length;if(a<2)return null;let i=new Path2D;
if(n(i,e[0],t[0]),a==2)o(i,e[1],t[1]);else{let c=Array(a),f=Array(a-1),d=Array(a-1),m=Array(a-1);for(let h=0;h<a-1;h++)d[h]=t[h+1]-t[h],m[h]=e[h+1]-e[h],f[h]=d[h]/m[h];c[0]=f[0];for(let h=1;h<a-1;h++)
f[h]===0||f[h-1]===0||f[h-1]>0!=f[h]>0?c[h]=0:(c[h]=3*(m[h-1]+m[h])/((2*m[h]+m[h-1])/f[h-1]+(m[h]+2*m[h-1])/f[h]),isFinite(c[h])||(c[h]=0));c[a-1]=f[a-2];for(let h=0;h<a-1;h++)s(i,e[h]+m[h]/3,t[h]+c[h]*
m[h]/3,e[h+1]-m[h]/3,t[h+1]-c[h+1]*m[h]/3,e[h+1],t[h+1])}return i}var Oi=new Set;function ap(){for(let e of Oi)e.syncRect(!0)}Ps&&(Ho(Db,xs,ap),Ho(Ib,xs,ap,!0),Ho(vl,xs,()=>{Tt.pxRatio=Re}));var r_=Vp(),
l_=zp();function ip(e,t,n,o){return(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((r,a)=>Mi(r,a,t,n))}function a_(e,t){return e.map((n,o)=>o==0?{}:dt({},t,n))}function Mi(e,t,n,o){return dt(
{},t==0?n:o,e)}function Jp(e,t,n){return t==null?Ts:[t,n]}var i_=Jp;function c_(e,t,n){return t==null?Ts:kl(t,n,Ai,!0)}function Gp(e,t,n,o){return t==null?Ts:Tl(t,n,e.scales[o].log,!1)}var u_=Gp;function Qp(e,t,n,o){
return t==null?Ts:Ni(t,n,e.scales[o].log,!1)}var f_=Qp;function d_(e,t,n,o,s){let r=Wt(Wd(e),Wd(t)),a=t-e,i=kn(s/o*a,n);do{let c=n[i],f=o*c/a;if(f>=s&&r+(c<5?$o.get(c):0)<=17)return[c,f]}while(++i<n.length);
return[0,0]}function cp(e){let t,n;return e=e.replace(/(\d+)px/,(o,s)=>(t=$t((n=+s)*Re))+"px"),[e,t,n]}function p_(e){e.show&&[e.font,e.labelFont].forEach(t=>{let n=je(t[2]*Re,1);t[0]=t[0].replace(/[0-9.]+px/,
n+"px"),t[1]=n})}function Tt(e,t,n){let o={mode:Ne(e.mode,1)},s=o.mode;function r(u,p,g,b){let _=p.valToPct(u);return b+g*(p.dir==-1?1-_:_)}function a(u,p,g,b){let _=p.valToPct(u);return b+g*(p.dir==-1?
_:1-_)}function i(u,p,g,b){return p.ori==0?r(u,p,g,b):a(u,p,g,b)}o.valToPosH=r,o.valToPosV=a;let c=!1;o.status=0;let f=o.root=fn(wb);if(e.id!=null&&(f.id=e.id),en(f,e.class),e.title){let u=fn(kb,f);u.
textContent=e.title}let d=vn("canvas"),m=o.ctx=d.getContext("2d"),h=fn(xb,f);Ho("click",h,u=>{u.target===y&&(Ge!=rs||tt!=ls)&&Mt.click(o,u)},!0);let $=o.under=fn(Sb,h);h.appendChild(d);let y=o.over=fn(
Tb,h);e=Os(e);let w=+Ne(e.pxAlign,1),k=rp(w);(e.plugins||[]).forEach(u=>{u.opts&&(e=u.opts(o,e)||e)});let T=e.ms||.001,x=o.series=s==1?ip(e.series||[],Zd,op,!1):a_(e.series||[null],np),C=o.axes=ip(e.axes||
[],Yd,ep,!0),S=o.scales={},U=o.bands=e.bands||[];U.forEach(u=>{u.fill=ve(u.fill||null),u.dir=Ne(u.dir,-1)});let q=s==2?x[1].facets[0].scale:x[0].scale,ce={axes:R$,series:P$},Y=(e.drawOrder||["axes","s\
eries"]).map(u=>ce[u]);function me(u){let p=u.distr==3?g=>Qn(g>0?g:u.clamp(o,g,u.min,u.max,u.key)):u.distr==4?g=>$i(g,u.asinh):u.distr==100?g=>u.fwd(g):g=>g;return g=>{let b=p(g),{_min:_,_max:v}=u,O=v-
_;return(b-_)/O}}function Z(u){let p=S[u];if(p==null){let g=(e.scales||br)[u]||br;if(g.from!=null){Z(g.from);let b=dt({},S[g.from],g,{key:u});b.valToPct=me(b),S[u]=b}else{p=S[u]=dt({},u==q?Fp:Q0,g),p.
key=u;let b=p.time,_=p.range,v=mo(_);if((u!=q||s==2&&!b)&&(v&&(_[0]==null||_[1]==null)&&(_={min:_[0]==null?Fd:{mode:1,hard:_[0],soft:_[0]},max:_[1]==null?Fd:{mode:1,hard:_[1],soft:_[1]}},v=!1),!v&&Ml(
_))){let O=_;_=(P,A,F)=>A==null?Ts:kl(A,F,O)}p.range=ve(_||(b?i_:u==q?p.distr==3?u_:p.distr==4?f_:Jp:p.distr==3?Gp:p.distr==4?Qp:c_)),p.auto=ve(v?!1:p.auto),p.clamp=ve(p.clamp||G0),p._min=p._max=null,
p.valToPct=me(p)}}}Z("x"),Z("y"),s==1&&x.forEach(u=>{Z(u.scale)}),C.forEach(u=>{Z(u.scale)});for(let u in e.scales)Z(u);let R=S[q],X=R.distr,D,te;R.ori==0?(en(f,yb),D=r,te=a):(en(f,vb),D=a,te=r);let K={};
for(let u in S){let p=S[u];(p.min!=null||p.max!=null)&&(K[u]={min:p.min,max:p.max},p.min=p.max=null)}let ke=e.tzDate||(u=>new Date($t(u/T))),Q=e.fmtDate||qi,Bt=T==1?y0(ke):x0(ke),Xe=Gd(ke,Jd(T==1?w0:k0,
Q)),Pe=Kd(ke,Qd(T0,Q)),Fe=[],he=o.legend=dt({},P0,e.legend),J=o.cursor=dt({},L0,{drag:{y:s==2}},e.cursor),pt=he.show,At=J.show,et=he.markers;he.idxs=Fe,et.width=ve(et.width),et.dash=ve(et.dash),et.stroke=
ve(et.stroke),et.fill=ve(et.fill);let Le,pn,Vt,st=[],Sn=[],Wn,on=!1,eo={};if(he.live){let u=x[1]?x[1].values:null;on=u!=null,Wn=on?u(o,1,0):{_:0};for(let p in Wn)eo[p]=Ci}if(pt)if(Le=vn("table",Nb,f),
Vt=vn("tbody",null,Le),he.mount(o,Le),on){pn=vn("thead",null,Le,Vt);let u=vn("tr",null,pn);vn("th",null,u);for(var Uo in Wn)vn("th",xd,u).textContent=Uo}else en(Le,Rb),he.live&&en(Le,Ab);let Vo={show:!0},
Ds={show:!1};function yr(u,p){if(p==0&&(on||!he.live||s==2))return Ts;let g=[],b=vn("tr",Lb,Vt,Vt.childNodes[p]);en(b,u.class),u.show||en(b,Bo);let _=vn("th",null,b);if(et.show){let P=fn(qb,_);if(p>0){
let A=et.width(o,p);A&&(P.style.border=A+"px "+et.dash(o,p)+" "+et.stroke(o,p)),P.style.background=et.fill(o,p)}}let v=fn(xd,_);u.label instanceof HTMLElement?v.appendChild(u.label):v.textContent=u.label,
p>0&&(et.show||(v.style.color=u.width>0?et.stroke(o,p):et.fill(o,p)),Rt("click",_,P=>{if(J._lock)return;yo(P);let A=x.indexOf(u);if((P.ctrlKey||P.metaKey)!=he.isolate){let F=x.some((I,z)=>z>0&&z!=A&&I.
show);x.forEach((I,z)=>{z>0&&Mn(z,F?z==A?Vo:Ds:Vo,!0,ft.setSeries)})}else Mn(A,{show:!u.show},!0,ft.setSeries)},!1),Ko&&Rt(Md,_,P=>{J._lock||(yo(P),Mn(x.indexOf(u),is,!0,ft.setSeries))},!1));for(var O in Wn){
let P=vn("td",Fb,b);P.textContent="--",g.push(P)}return[b,g]}let ho=new Map;function Rt(u,p,g,b=!0){let _=ho.get(p)||{},v=J.bind[u](o,p,g,b);v&&(Ho(u,p,_[u]=v),ho.set(p,_))}function Jo(u,p,g){let b=ho.
get(p)||{};for(let _ in b)(u==null||_==u)&&(vi(_,p,b[_]),delete b[_]);u==null&&ho.delete(p)}let Bn=0,go=0,pe=0,H=0,ze=0,mt=0,Go=ze,bo=mt,Tn=pe,_o=H,Jt=0,sn=0,Ht=0,mn=0;o.bbox={};let zl=!1,vr=!1,Qo=!1,
wo=!1,kr=!1,rn=!1;function Ul(u,p,g){(g||u!=o.width||p!=o.height)&&rc(u,p),ts(!1),Qo=!0,vr=!0,ns()}function rc(u,p){o.width=Bn=pe=u,o.height=go=H=p,ze=mt=0,v$(),k$();let g=o.bbox;Jt=g.left=Io(ze*Re,.5),
sn=g.top=Io(mt*Re,.5),Ht=g.width=Io(pe*Re,.5),mn=g.height=Io(H*Re,.5)}let _$=3;function w$(){let u=!1,p=0;for(;!u;){p++;let g=N$(p),b=A$(p);u=p==_$||g&&b,u||(rc(o.width,o.height),vr=!0)}}function y$({
width:u,height:p}){Ul(u,p)}o.setSize=y$;function v$(){let u=!1,p=!1,g=!1,b=!1;C.forEach((_,v)=>{if(_.show&&_._show){let{side:O,_size:P}=_,A=O%2,F=_.label!=null?_.labelSize:0,I=P+F;I>0&&(A?(pe-=I,O==3?
(ze+=I,b=!0):g=!0):(H-=I,O==0?(mt+=I,u=!0):p=!0))}}),vo[0]=u,vo[1]=g,vo[2]=p,vo[3]=b,pe-=to[1]+to[3],ze+=to[3],H-=to[2]+to[0],mt+=to[0]}function k$(){let u=ze+pe,p=mt+H,g=ze,b=mt;function _(v,O){switch(v){case 1:
return u+=O,u-O;case 2:return p+=O,p-O;case 3:return g-=O,g+O;case 0:return b-=O,b+O}}C.forEach((v,O)=>{if(v.show&&v._show){let P=v.side;v._pos=_(P,v._size),v.label!=null&&(v._lpos=_(P,v.labelSize))}})}
if(J.dataIdx==null){let u=J.hover,p=u.skip=new Set(u.skip??[]);p.add(void 0);let g=u.prox=ve(u.prox),b=u.bias??=0;J.dataIdx=(_,v,O,P)=>{if(v==0)return O;let A=O,F=g(_,v,O,P)??He,I=F>=0&&F<He,z=R.ori==
0?pe:H,re=J.left,Ae=t[0],Ce=t[v];if(p.has(Ce[O])){A=null;let we=null,ee=null,G;if(b==0||b==-1)for(G=O;we==null&&G-- >0;)p.has(Ce[G])||(we=G);if(b==0||b==1)for(G=O;ee==null&&G++<Ce.length;)p.has(Ce[G])||
(ee=G);if(we!=null||ee!=null)if(I){let Ke=we==null?-1/0:D(Ae[we],R,z,0),ct=ee==null?1/0:D(Ae[ee],R,z,0),vt=re-Ke,De=ct-re;vt<=De?vt<=F&&(A=we):De<=F&&(A=ee)}else A=ee==null?we:we==null?ee:O-we<=ee-O?we:
ee}else I&&ht(re-D(Ae[O],R,z,0))>F&&(A=null);return A}}let yo=u=>{J.event=u};J.idxs=Fe,J._lock=!1;let Pt=J.points;Pt.show=ve(Pt.show),Pt.size=ve(Pt.size),Pt.stroke=ve(Pt.stroke),Pt.width=ve(Pt.width),
Pt.fill=ve(Pt.fill);let On=o.focus=dt({},e.focus||{alpha:.3},J.focus),Ko=On.prox>=0,Yo=Ko&&Pt.one,ln=[],Zo=[],Xo=[];function lc(u,p){let g=Pt.show(o,p);if(g instanceof HTMLElement)return en(g,Eb),en(g,
u.class),Dn(g,-10,-10,pe,H),y.insertBefore(g,ln[p]),g}function ac(u,p){if(s==1||p>0){let g=s==1&&S[u.scale].time,b=u.value;u.value=g?jd(b)?Kd(ke,Qd(b,Q)):b||Pe:b||U0,u.label=u.label||(g?F0:q0)}if(Yo||
p>0){u.width=u.width==null?1:u.width,u.paths=u.paths||r_||Qb,u.fillTo=ve(u.fillTo||K0),u.pxAlign=+Ne(u.pxAlign,w),u.pxRound=rp(u.pxAlign),u.stroke=ve(u.stroke||null),u.fill=ve(u.fill||null),u._stroke=
u._fill=u._paths=u._focus=null;let g=V0(Wt(1,u.width),1),b=u.points=dt({},{size:g,width:Wt(1,g*.2),stroke:u.stroke,space:g*2,paths:l_,_stroke:null,_fill:null},u.points);b.show=ve(b.show),b.filter=ve(b.
filter),b.fill=ve(b.fill),b.stroke=ve(b.stroke),b.paths=ve(b.paths),b.pxAlign=u.pxAlign}if(pt){let g=yr(u,p);st.splice(p,0,g[0]),Sn.splice(p,0,g[1]),he.values.push(null)}if(At){Fe.splice(p,0,null);let g=null;
Yo?p==0&&(g=lc(u,p)):p>0&&(g=lc(u,p)),ln.splice(p,0,g),Zo.splice(p,0,0),Xo.splice(p,0,0)}yt("addSeries",p)}function x$(u,p){p=p??x.length,u=s==1?Mi(u,p,Zd,op):Mi(u,p,{},np),x.splice(p,0,u),ac(x[p],p)}
o.addSeries=x$;function S$(u){if(x.splice(u,1),pt){he.values.splice(u,1),Sn.splice(u,1);let p=st.splice(u,1)[0];Jo(null,p.firstChild),p.remove()}At&&(Fe.splice(u,1),ln.splice(u,1)[0].remove(),Zo.splice(
u,1),Xo.splice(u,1)),yt("delSeries",u)}o.delSeries=S$;let vo=[!1,!1,!1,!1];function T$(u,p){if(u._show=u.show,u.show){let g=u.side%2,b=S[u.scale];b==null&&(u.scale=g?x[1].scale:q,b=S[u.scale]);let _=b.
time;u.size=ve(u.size),u.space=ve(u.space),u.rotate=ve(u.rotate),mo(u.incrs)&&u.incrs.forEach(O=>{!$o.has(O)&&$o.set(O,bp(O))}),u.incrs=ve(u.incrs||(b.distr==2?g0:_?T==1?_0:v0:Wo)),u.splits=ve(u.splits||
(_&&b.distr==1?Bt:b.distr==3?xi:b.distr==4?W0:I0)),u.stroke=ve(u.stroke),u.grid.stroke=ve(u.grid.stroke),u.ticks.stroke=ve(u.ticks.stroke),u.border.stroke=ve(u.border.stroke);let v=u.values;u.values=mo(
v)&&!mo(v[0])?ve(v):_?mo(v)?Gd(ke,Jd(v,Q)):jd(v)?S0(ke,v):v||Xe:v||D0,u.filter=ve(u.filter||(b.distr>=3&&b.log==10?j0:b.distr==3&&b.log==2?z0:hp)),u.font=cp(u.font),u.labelFont=cp(u.labelFont),u._size=
u.size(o,null,p,0),u._space=u._rotate=u._incrs=u._found=u._splits=u._values=null,u._size>0&&(vo[p]=!0,u._el=fn(Ob,h))}}function Is(u,p,g,b){let[_,v,O,P]=g,A=p%2,F=0;return A==0&&(P||v)&&(F=p==0&&!_||p==
2&&!O?$t(Yd.size/3):0),A==1&&(_||O)&&(F=p==1&&!v||p==3&&!P?$t(ep.size/2):0),F}let ic=o.padding=(e.padding||[Is,Is,Is,Is]).map(u=>ve(Ne(u,Is))),to=o._padding=ic.map((u,p)=>u(o,p,vo,0)),Ot,gt=null,bt=null,
xr=s==1?x[0].idxs:null,$n=null,Ws=!1;function cc(u,p){if(t=u??[],o.data=o._data=t,s==2){Ot=0;for(let g=1;g<x.length;g++)Ot+=t[g][0].length}else{t.length==0&&(o.data=o._data=t=[[]]),$n=t[0],Ot=$n.length;
let g=t;if(X==2){g=t.slice();let b=g[0]=Array(Ot);for(let _=0;_<Ot;_++)b[_]=_}o._data=t=g}if(ts(!0),yt("setData"),X==2&&(Qo=!0),p!==!1){let g=R;g.auto(o,Ws)?Vl():oo(q,g.min,g.max),wo=wo||J.left>=0,rn=
!0,ns()}}o.setData=cc;function Vl(){Ws=!0;let u,p;s==1&&(Ot>0?(gt=xr[0]=0,bt=xr[1]=Ot-1,u=t[0][gt],p=t[0][bt],X==2?(u=gt,p=bt):u==p&&(X==3?[u,p]=Tl(u,u,R.log,!1):X==4?[u,p]=Ni(u,u,R.log,!1):R.time?p=u+
$t(86400/T):[u,p]=kl(u,p,Ai,!0))):(gt=xr[0]=u=null,bt=xr[1]=p=null)),oo(q,u,p)}let Sr,es,Jl,Gl,Ql,Kl,Yl,Zl,Xl,jt;function uc(u,p,g,b,_,v){u??=Td,g??=Li,b??="butt",_??=Td,v??="round",u!=Sr&&(m.strokeStyle=
Sr=u),_!=es&&(m.fillStyle=es=_),p!=Jl&&(m.lineWidth=Jl=p),v!=Ql&&(m.lineJoin=Ql=v),b!=Kl&&(m.lineCap=Kl=b),g!=Gl&&m.setLineDash(Gl=g)}function fc(u,p,g,b){p!=es&&(m.fillStyle=es=p),u!=Yl&&(m.font=Yl=u),
g!=Zl&&(m.textAlign=Zl=g),b!=Xl&&(m.textBaseline=Xl=b)}function ea(u,p,g,b,_=0){if(b.length>0&&u.auto(o,Ws)&&(p==null||p.min==null)){let v=Ne(gt,0),O=Ne(bt,b.length-1),P=g.min==null?jb(b,v,O,_,u.distr==
3):[g.min,g.max];u.min=xn(u.min,g.min=P[0]),u.max=Wt(u.max,g.max=P[1])}}let dc={min:null,max:null};function O$(){for(let b in S){let _=S[b];K[b]==null&&(_.min==null||K[q]!=null&&_.auto(o,Ws))&&(K[b]=dc)}
for(let b in S){let _=S[b];K[b]==null&&_.from!=null&&K[_.from]!=null&&(K[b]=dc)}K[q]!=null&&ts(!0);let u={};for(let b in K){let _=K[b];if(_!=null){let v=u[b]=Os(S[b],Zb);if(_.min!=null)dt(v,_);else if(b!=
q||s==2)if(Ot==0&&v.from==null){let O=v.range(o,null,null,b);v.min=O[0],v.max=O[1]}else v.min=He,v.max=-He}}if(Ot>0){x.forEach((b,_)=>{if(s==1){let v=b.scale,O=K[v];if(O==null)return;let P=u[v];if(_==
0){let A=P.range(o,P.min,P.max,v);P.min=A[0],P.max=A[1],gt=kn(P.min,t[0]),bt=kn(P.max,t[0]),bt-gt>1&&(t[0][gt]<P.min&&gt++,t[0][bt]>P.max&&bt--),b.min=$n[gt],b.max=$n[bt]}else b.show&&b.auto&&ea(P,O,b,
t[_],b.sorted);b.idxs[0]=gt,b.idxs[1]=bt}else if(_>0&&b.show&&b.auto){let[v,O]=b.facets,P=v.scale,A=O.scale,[F,I]=t[_],z=u[P],re=u[A];z!=null&&ea(z,K[P],v,F,v.sorted),re!=null&&ea(re,K[A],O,I,O.sorted),
b.min=O.min,b.max=O.max}});for(let b in u){let _=u[b],v=K[b];if(_.from==null&&(v==null||v.min==null)){let O=_.range(o,_.min==He?null:_.min,_.max==-He?null:_.max,b);_.min=O[0],_.max=O[1]}}}for(let b in u){
let _=u[b];if(_.from!=null){let v=u[_.from];if(v.min==null)_.min=_.max=null;else{let O=_.range(o,v.min,v.max,b);_.min=O[0],_.max=O[1]}}}let p={},g=!1;for(let b in u){let _=u[b],v=S[b];if(v.min!=_.min||
v.max!=_.max){v.min=_.min,v.max=_.max;let O=v.distr;v._min=O==3?Qn(v.min):O==4?$i(v.min,v.asinh):O==100?v.fwd(v.min):v.min,v._max=O==3?Qn(v.max):O==4?$i(v.max,v.asinh):O==100?v.fwd(v.max):v.max,p[b]=g=
!0}}if(g){x.forEach((b,_)=>{s==2?_>0&&p.y&&(b._paths=null):p[b.scale]&&(b._paths=null)});for(let b in p)Qo=!0,yt("setScale",b);At&&J.left>=0&&(wo=rn=!0)}for(let b in K)K[b]=null}function M$(u){let p=ki(
gt-1,0,Ot-1),g=ki(bt+1,0,Ot-1);for(;u[p]==null&&p>0;)p--;for(;u[g]==null&&g<Ot-1;)g++;return[p,g]}function P$(){if(Ot>0){let u=x.some(p=>p._focus)&&jt!=On.alpha;u&&(m.globalAlpha=jt=On.alpha),x.forEach(
(p,g)=>{if(g>0&&p.show&&(pc(g,!1),pc(g,!0),p._paths==null)){let b=jt;jt!=p.alpha&&(m.globalAlpha=jt=p.alpha);let _=s==2?[0,t[g][0].length-1]:M$(t[g]);p._paths=p.paths(o,g,_[0],_[1]),jt!=b&&(m.globalAlpha=
jt=b)}}),x.forEach((p,g)=>{if(g>0&&p.show){let b=jt;jt!=p.alpha&&(m.globalAlpha=jt=p.alpha),p._paths!=null&&mc(g,!1);{let _=p._paths!=null?p._paths.gaps:null,v=p.points.show(o,g,gt,bt,_),O=p.points.filter(
o,g,v,_);(v||O)&&(p.points._paths=p.points.paths(o,g,gt,bt,O),mc(g,!0))}jt!=b&&(m.globalAlpha=jt=b),yt("drawSeries",g)}}),u&&(m.globalAlpha=jt=1)}}function pc(u,p){let g=p?x[u].points:x[u];g._stroke=g.
stroke(o,u),g._fill=g.fill(o,u)}function mc(u,p){let g=p?x[u].points:x[u],{stroke:b,fill:_,clip:v,flags:O,_stroke:P=g._stroke,_fill:A=g._fill,_width:F=g.width}=g._paths;F=je(F*Re,3);let I=null,z=F%2/2;
p&&A==null&&(A=F>0?"#fff":P);let re=g.pxAlign==1&&z>0;if(re&&m.translate(z,z),!p){let Ae=Jt-F/2,Ce=sn-F/2,we=Ht+F,ee=mn+F;I=new Path2D,I.rect(Ae,Ce,we,ee)}p?ta(P,F,g.dash,g.cap,A,b,_,O,v):C$(u,P,F,g.dash,
g.cap,A,b,_,O,I,v),re&&m.translate(-z,-z)}function C$(u,p,g,b,_,v,O,P,A,F,I){let z=!1;A!=0&&U.forEach((re,Ae)=>{if(re.series[0]==u){let Ce=x[re.series[1]],we=t[re.series[1]],ee=(Ce._paths||br).band;mo(
ee)&&(ee=re.dir==1?ee[0]:ee[1]);let G,Ke=null;Ce.show&&ee&&Ub(we,gt,bt)?(Ke=re.fill(o,Ae)||v,G=Ce._paths.clip):ee=null,ta(p,g,b,_,Ke,O,P,A,F,I,G,ee),z=!0}}),z||ta(p,g,b,_,v,O,P,A,F,I)}let $c=Ms|Ti;function ta(u,p,g,b,_,v,O,P,A,F,I,z){
uc(u,p,g,b,_),(A||F||z)&&(m.save(),A&&m.clip(A),F&&m.clip(F)),z?(P&$c)==$c?(m.clip(z),I&&m.clip(I),Or(_,O),Tr(u,v,p)):P&Ti?(Or(_,O),m.clip(z),Tr(u,v,p)):P&Ms&&(m.save(),m.clip(z),I&&m.clip(I),Or(_,O),
m.restore(),Tr(u,v,p)):(Or(_,O),Tr(u,v,p)),(A||F||z)&&m.restore()}function Tr(u,p,g){g>0&&(p instanceof Map?p.forEach((b,_)=>{m.strokeStyle=Sr=_,m.stroke(b)}):p!=null&&u&&m.stroke(p))}function Or(u,p){
p instanceof Map?p.forEach((g,b)=>{m.fillStyle=es=b,m.fill(g)}):p!=null&&u&&m.fill(p)}function E$(u,p,g,b){let _=C[u],v;if(b<=0)v=[0,0];else{let O=_._space=_.space(o,u,p,g,b),P=_._incrs=_.incrs(o,u,p,
g,b,O);v=d_(p,g,P,b,O)}return _._found=v}function na(u,p,g,b,_,v,O,P,A,F){let I=O%2/2;w==1&&m.translate(I,I),uc(P,O,A,F,P),m.beginPath();let z,re,Ae,Ce,we=_+(b==0||b==3?-v:v);g==0?(re=_,Ce=we):(z=_,Ae=
we);for(let ee=0;ee<u.length;ee++)p[ee]!=null&&(g==0?z=Ae=u[ee]:re=Ce=u[ee],m.moveTo(z,re),m.lineTo(Ae,Ce));m.stroke(),w==1&&m.translate(-I,-I)}function N$(u){let p=!0;return C.forEach((g,b)=>{if(!g.show)
return;let _=S[g.scale];if(_.min==null){g._show&&(p=!1,g._show=!1,ts(!1));return}else g._show||(p=!1,g._show=!0,ts(!1));let v=g.side,O=v%2,{min:P,max:A}=_,[F,I]=E$(b,P,A,O==0?pe:H);if(I==0)return;let z=_.
distr==2,re=g._splits=g.splits(o,b,P,A,F,I,z),Ae=_.distr==2?re.map(G=>$n[G]):re,Ce=_.distr==2?$n[re[1]]-$n[re[0]]:F,we=g._values=g.values(o,g.filter(o,Ae,b,I,Ce),b,I,Ce);g._rotate=v==2?g.rotate(o,we,b,
I):0;let ee=g._size;g._size=dn(g.size(o,we,b,u)),ee!=null&&g._size!=ee&&(p=!1)}),p}function A$(u){let p=!0;return ic.forEach((g,b)=>{let _=g(o,b,vo,u);_!=to[b]&&(p=!1),to[b]=_}),p}function R$(){for(let u=0;u<
C.length;u++){let p=C[u];if(!p.show||!p._show)continue;let g=p.side,b=g%2,_,v,O=p.stroke(o,u),P=g==0||g==3?-1:1,[A,F]=p._found;if(p.label!=null){let qt=p.labelGap*P,Kt=$t((p._lpos+qt)*Re);fc(p.labelFont[0],
O,"center",g==2?"top":Sd),m.save(),b==1?(_=v=0,m.translate(Kt,$t(sn+mn/2)),m.rotate((g==3?-yl:yl)/2)):(_=$t(Jt+Ht/2),v=Kt);let So=mp(p.label)?p.label(o,u,A,F):p.label;m.fillText(So,_,v),m.restore()}if(F==
0)continue;let I=S[p.scale],z=b==0?Ht:mn,re=b==0?Jt:sn,Ae=p._splits,Ce=I.distr==2?Ae.map(qt=>$n[qt]):Ae,we=I.distr==2?$n[Ae[1]]-$n[Ae[0]]:A,ee=p.ticks,G=p.border,Ke=ee.show?ee.size:0,ct=$t(Ke*Re),vt=$t(
(p.alignTo==2?p._size-Ke-p.gap:p.gap)*Re),De=p._rotate*-yl/180,ut=k(p._pos*Re),Gt=(ct+vt)*P,Lt=ut+Gt;v=b==0?Lt:0,_=b==1?Lt:0;let an=p.font[0],hn=p.align==1?vs:p.align==2?di:De>0?vs:De<0?di:b==0?"cente\
r":g==3?di:vs,Cn=De||b==1?"middle":g==2?"top":Sd;fc(an,O,hn,Cn);let Qt=p.font[1]*p.lineGap,cn=Ae.map(qt=>k(i(qt,I,z,re))),gn=p._values;for(let qt=0;qt<gn.length;qt++){let Kt=gn[qt];if(Kt!=null){b==0?_=
cn[qt]:v=cn[qt],Kt=""+Kt;let So=Kt.indexOf(`
`)==-1?[Kt]:Kt.split(/\n/gm);for(let Ft=0;Ft<So.length;Ft++){let Rc=So[Ft];De?(m.save(),m.translate(_,v+Ft*Qt),m.rotate(De),m.fillText(Rc,0,0),m.restore()):m.fillText(Rc,_,v+Ft*Qt)}}}ee.show&&na(cn,ee.
filter(o,Ce,u,F,we),b,g,ut,ct,je(ee.width*Re,3),ee.stroke(o,u),ee.dash,ee.cap);let En=p.grid;En.show&&na(cn,En.filter(o,Ce,u,F,we),b,b==0?2:1,b==0?sn:Jt,b==0?mn:Ht,je(En.width*Re,3),En.stroke(o,u),En.
dash,En.cap),G.show&&na([ut],[1],b==0?1:0,b==0?1:2,b==1?sn:Jt,b==1?mn:Ht,je(G.width*Re,3),G.stroke(o,u),G.dash,G.cap)}yt("drawAxes")}function ts(u){x.forEach((p,g)=>{g>0&&(p._paths=null,u&&(s==1?(p.min=
null,p.max=null):p.facets.forEach(b=>{b.min=null,b.max=null})))})}let Mr=!1,oa=!1,Bs=[];function L$(){oa=!1;for(let u=0;u<Bs.length;u++)yt(...Bs[u]);Bs.length=0}function ns(){Mr||(r0(hc),Mr=!0)}function q$(u,p=!1){
Mr=!0,oa=p,u(o),hc(),p&&Bs.length>0&&queueMicrotask(L$)}o.batch=q$;function hc(){if(zl&&(O$(),zl=!1),Qo&&(w$(),Qo=!1),vr){if(Ze($,vs,ze),Ze($,"top",mt),Ze($,mr,pe),Ze($,$r,H),Ze(y,vs,ze),Ze(y,"top",mt),
Ze(y,mr,pe),Ze(y,$r,H),Ze(h,mr,Bn),Ze(h,$r,go),d.width=$t(Bn*Re),d.height=$t(go*Re),C.forEach(({_el:u,_show:p,_size:g,_pos:b,side:_})=>{if(u!=null)if(p){let v=_===3||_===0?g:0,O=_%2==1;Ze(u,O?"left":"\
top",b-v),Ze(u,O?"width":"height",g),Ze(u,O?"top":"left",O?mt:ze),Ze(u,O?"height":"width",O?H:pe),yi(u,Bo)}else en(u,Bo)}),Sr=es=Jl=Ql=Kl=Yl=Zl=Xl=Gl=null,jt=1,zs(!0),ze!=Go||mt!=bo||pe!=Tn||H!=_o){ts(
!1);let u=pe/Tn,p=H/_o;if(At&&!wo&&J.left>=0){J.left*=u,J.top*=p,os&&Dn(os,$t(J.left),0,pe,H),ss&&Dn(ss,0,$t(J.top),pe,H);for(let g=0;g<ln.length;g++){let b=ln[g];b!=null&&(Zo[g]*=u,Xo[g]*=p,Dn(b,dn(Zo[g]),
dn(Xo[g]),pe,H))}}if(Qe.show&&!kr&&Qe.left>=0&&Qe.width>0){Qe.left*=u,Qe.width*=u,Qe.top*=p,Qe.height*=p;for(let g in ca)Ze(as,g,Qe[g])}Go=ze,bo=mt,Tn=pe,_o=H}yt("setSize"),vr=!1}Bn>0&&go>0&&(m.clearRect(
0,0,d.width,d.height),yt("drawClear"),Y.forEach(u=>u()),yt("draw")),Qe.show&&kr&&(Pr(Qe),kr=!1),At&&wo&&(xo(null,!0,!1),wo=!1),he.show&&he.live&&rn&&(aa(),rn=!1),c||(c=!0,o.status=1,yt("ready")),Ws=!1,
Mr=!1}o.redraw=(u,p)=>{Qo=p||!1,u!==!1?oo(q,R.min,R.max):ns()};function sa(u,p){let g=S[u];if(g.from==null){if(Ot==0){let b=g.range(o,p.min,p.max,u);p.min=b[0],p.max=b[1]}if(p.min>p.max){let b=p.min;p.
min=p.max,p.max=b}if(Ot>1&&p.min!=null&&p.max!=null&&p.max-p.min<1e-16)return;u==q&&g.distr==2&&Ot>0&&(p.min=kn(p.min,t[0]),p.max=kn(p.max,t[0]),p.min==p.max&&p.max++),K[u]=p,zl=!0,ns()}}o.setScale=sa;
let ra,la,os,ss,gc,bc,rs,ls,_c,wc,Ge,tt,no=!1,Mt=J.drag,_t=Mt.x,wt=Mt.y;At&&(J.x&&(ra=fn(Pb,y)),J.y&&(la=fn(Cb,y)),R.ori==0?(os=ra,ss=la):(os=la,ss=ra),Ge=J.left,tt=J.top);let Qe=o.select=dt({show:!0,
over:!0,left:0,width:0,top:0,height:0},e.select),as=Qe.show?fn(Mb,Qe.over?y:$):null;function Pr(u,p){if(Qe.show){for(let g in u)Qe[g]=u[g],g in ca&&Ze(as,g,u[g]);p!==!1&&yt("setSelect")}}o.setSelect=Pr;
function F$(u){if(x[u].show)pt&&yi(st[u],Bo);else if(pt&&en(st[u],Bo),At){let g=Yo?ln[0]:ln[u];g!=null&&Dn(g,-10,-10,pe,H)}}function oo(u,p,g){sa(u,{min:p,max:g})}function Mn(u,p,g,b){p.focus!=null&&H$(
u),p.show!=null&&x.forEach((_,v)=>{v>0&&(u==v||u==null)&&(_.show=p.show,F$(v),s==2?(oo(_.facets[0].scale,null,null),oo(_.facets[1].scale,null,null)):oo(_.scale,null,null),ns())}),g!==!1&&yt("setSeries",
u,p),b&&Us("setSeries",o,u,p)}o.setSeries=Mn;function D$(u,p){dt(U[u],p)}function I$(u,p){u.fill=ve(u.fill||null),u.dir=Ne(u.dir,-1),p=p??U.length,U.splice(p,0,u)}function W$(u){u==null?U.length=0:U.splice(
u,1)}o.addBand=I$,o.setBand=D$,o.delBand=W$;function B$(u,p){x[u].alpha=p,At&&ln[u]!=null&&(ln[u].style.opacity=p),pt&&st[u]&&(st[u].style.opacity=p)}let Hn,so,ko,is={focus:!0};function H$(u){if(u!=ko){
let p=u==null,g=On.alpha!=1;x.forEach((b,_)=>{if(s==1||_>0){let v=p||_==0||_==u;b._focus=p?null:v,g&&B$(_,v?1:On.alpha)}}),ko=u,g&&ns()}}pt&&Ko&&Rt(Pd,Le,u=>{J._lock||(yo(u),ko!=null&&Mn(null,is,!0,ft.
setSeries))});function Pn(u,p,g){let b=S[p];g&&(u=u/Re-(b.ori==1?mt:ze));let _=pe;b.ori==1&&(_=H,u=_-u),b.dir==-1&&(u=_-u);let v=b._min,O=b._max,P=u/_,A=v+(O-v)*P,F=b.distr;return F==3?Ss(10,A):F==4?Jb(
A,b.asinh):F==100?b.bwd(A):A}function j$(u,p){let g=Pn(u,q,p);return kn(g,t[0],gt,bt)}o.valToIdx=u=>kn(u,t[0]),o.posToIdx=j$,o.posToVal=Pn,o.valToPos=(u,p,g)=>S[p].ori==0?r(u,S[p],g?Ht:pe,g?Jt:0):a(u,
S[p],g?mn:H,g?sn:0),o.setCursor=(u,p,g)=>{Ge=u.left,tt=u.top,xo(null,p,g)};function yc(u,p){Ze(as,vs,Qe.left=u),Ze(as,mr,Qe.width=p)}function vc(u,p){Ze(as,"top",Qe.top=u),Ze(as,$r,Qe.height=p)}let Hs=R.
ori==0?yc:vc,js=R.ori==1?yc:vc;function z$(){if(pt&&he.live)for(let u=s==2?1:0;u<x.length;u++){if(u==0&&on)continue;let p=he.values[u],g=0;for(let b in p)Sn[u][g++].firstChild.nodeValue=p[b]}}function aa(u,p){
if(u!=null&&(u.idxs?u.idxs.forEach((g,b)=>{Fe[b]=g}):Yb(u.idx)||Fe.fill(u.idx),he.idx=Fe[0]),pt&&he.live){for(let g=0;g<x.length;g++)(g>0||s==1&&!on)&&U$(g,Fe[g]);z$()}rn=!1,p!==!1&&yt("setLegend")}o.
setLegend=aa;function U$(u,p){let g=x[u],b=u==0&&X==2?$n:t[u],_;on?_=g.values(o,u,p)??eo:(_=g.value(o,p==null?null:b[p],u,p),_=_==null?eo:{_}),he.values[u]=_}function xo(u,p,g){_c=Ge,wc=tt,[Ge,tt]=J.move(
o,Ge,tt),J.left=Ge,J.top=tt,At&&(os&&Dn(os,$t(Ge),0,pe,H),ss&&Dn(ss,0,$t(tt),pe,H));let b,_=gt>bt;Hn=He,so=null;let v=R.ori==0?pe:H,O=R.ori==1?pe:H;if(Ge<0||Ot==0||_){b=J.idx=null;for(let P=0;P<x.length;P++){
let A=ln[P];A!=null&&Dn(A,-10,-10,pe,H)}Ko&&Mn(null,is,!0,u==null&&ft.setSeries),he.live&&(Fe.fill(b),rn=!0)}else{let P,A,F;s==1&&(P=R.ori==0?Ge:tt,A=Pn(P,q),b=J.idx=kn(A,t[0],gt,bt),F=D(t[0][b],R,v,0));
let I=-10,z=-10,re=0,Ae=0,Ce=!0,we="",ee="";for(let G=s==2?1:0;G<x.length;G++){let Ke=x[G],ct=Fe[G],vt=ct==null?null:s==1?t[G][ct]:t[G][1][ct],De=J.dataIdx(o,G,b,A),ut=De==null?null:s==1?t[G][De]:t[G][1][De];
if(rn=rn||ut!=vt||De!=ct,Fe[G]=De,G>0&&Ke.show){let Gt=De==null?-10:De==b?F:D(s==1?t[0][De]:t[G][0][De],R,v,0),Lt=ut==null?-10:te(ut,s==1?S[Ke.scale]:S[Ke.facets[1].scale],O,0);if(Ko&&ut!=null){let an=R.
ori==1?Ge:tt,hn=ht(On.dist(o,G,De,Lt,an));if(hn<Hn){let Cn=On.bias;if(Cn!=0){let Qt=Pn(an,Ke.scale),cn=ut>=0?1:-1,gn=Qt>=0?1:-1;gn==cn&&(gn==1?Cn==1?ut>=Qt:ut<=Qt:Cn==1?ut<=Qt:ut>=Qt)&&(Hn=hn,so=G)}else
Hn=hn,so=G}}if(rn||Yo){let an,hn;R.ori==0?(an=Gt,hn=Lt):(an=Lt,hn=Gt);let Cn,Qt,cn,gn,En,qt,Kt=!0,So=Pt.bbox;if(So!=null){Kt=!1;let Ft=So(o,G);cn=Ft.left,gn=Ft.top,Cn=Ft.width,Qt=Ft.height}else cn=an,
gn=hn,Cn=Qt=Pt.size(o,G);if(qt=Pt.fill(o,G),En=Pt.stroke(o,G),Yo)G==so&&Hn<=On.prox&&(I=cn,z=gn,re=Cn,Ae=Qt,Ce=Kt,we=qt,ee=En);else{let Ft=ln[G];Ft!=null&&(Zo[G]=cn,Xo[G]=gn,qd(Ft,Cn,Qt,Kt),Rd(Ft,qt,En),
Dn(Ft,dn(cn),dn(gn),pe,H))}}}}if(Yo){let G=On.prox,Ke=ko==null?Hn<=G:Hn>G||so!=ko;if(rn||Ke){let ct=ln[0];ct!=null&&(Zo[0]=I,Xo[0]=z,qd(ct,re,Ae,Ce),Rd(ct,we,ee),Dn(ct,dn(I),dn(z),pe,H))}}}if(Qe.show&&
no)if(u!=null){let[P,A]=ft.scales,[F,I]=ft.match,[z,re]=u.cursor.sync.scales,Ae=u.cursor.drag;if(_t=Ae._x,wt=Ae._y,_t||wt){let{left:Ce,top:we,width:ee,height:G}=u.select,Ke=u.scales[z].ori,ct=u.posToVal,
vt,De,ut,Gt,Lt,an=P!=null&&F(P,z),hn=A!=null&&I(A,re);an&&_t?(Ke==0?(vt=Ce,De=ee):(vt=we,De=G),ut=S[P],Gt=D(ct(vt,z),ut,v,0),Lt=D(ct(vt+De,z),ut,v,0),Hs(xn(Gt,Lt),ht(Lt-Gt))):Hs(0,v),hn&&wt?(Ke==1?(vt=
Ce,De=ee):(vt=we,De=G),ut=S[A],Gt=te(ct(vt,re),ut,O,0),Lt=te(ct(vt+De,re),ut,O,0),js(xn(Gt,Lt),ht(Lt-Gt))):js(0,O)}else ua()}else{let P=ht(_c-gc),A=ht(wc-bc);if(R.ori==1){let re=P;P=A,A=re}_t=Mt.x&&P>=
Mt.dist,wt=Mt.y&&A>=Mt.dist;let F=Mt.uni;F!=null?_t&&wt&&(_t=P>=F,wt=A>=F,!_t&&!wt&&(A>P?wt=!0:_t=!0)):Mt.x&&Mt.y&&(_t||wt)&&(_t=wt=!0);let I,z;_t&&(R.ori==0?(I=rs,z=Ge):(I=ls,z=tt),Hs(xn(I,z),ht(z-I)),
wt||js(0,O)),wt&&(R.ori==1?(I=rs,z=Ge):(I=ls,z=tt),js(xn(I,z),ht(z-I)),_t||Hs(0,v)),!_t&&!wt&&(Hs(0,0),js(0,0))}if(Mt._x=_t,Mt._y=wt,u==null){if(g){if(Ac!=null){let[P,A]=ft.scales;ft.values[0]=P!=null?
Pn(R.ori==0?Ge:tt,P):null,ft.values[1]=A!=null?Pn(R.ori==1?Ge:tt,A):null}Us(pi,o,Ge,tt,pe,H,b)}if(Ko){let P=g&&ft.setSeries,A=On.prox;ko==null?Hn<=A&&Mn(so,is,!0,P):Hn>A?Mn(null,is,!0,P):so!=ko&&Mn(so,
is,!0,P)}}rn&&(he.idx=b,aa()),p!==!1&&yt("setCursor")}let ro=null;Object.defineProperty(o,"rect",{get(){return ro==null&&zs(!1),ro}});function zs(u=!1){u?ro=null:(ro=y.getBoundingClientRect(),yt("sync\
Rect",ro))}function kc(u,p,g,b,_,v,O){J._lock||no&&u!=null&&u.movementX==0&&u.movementY==0||(ia(u,p,g,b,_,v,O,!1,u!=null),u!=null?xo(null,!0,!0):xo(p,!0,!1))}function ia(u,p,g,b,_,v,O,P,A){if(ro==null&&
zs(!1),yo(u),u!=null)g=u.clientX-ro.left,b=u.clientY-ro.top;else{if(g<0||b<0){Ge=-10,tt=-10;return}let[F,I]=ft.scales,z=p.cursor.sync,[re,Ae]=z.values,[Ce,we]=z.scales,[ee,G]=ft.match,Ke=p.axes[0].side%
2==1,ct=R.ori==0?pe:H,vt=R.ori==1?pe:H,De=Ke?v:_,ut=Ke?_:v,Gt=Ke?b:g,Lt=Ke?g:b;if(Ce!=null?g=ee(F,Ce)?i(re,S[F],ct,0):-10:g=ct*(Gt/De),we!=null?b=G(I,we)?i(Ae,S[I],vt,0):-10:b=vt*(Lt/ut),R.ori==1){let an=g;
g=b,b=an}}A&&(p==null||p.cursor.event.type==pi)&&((g<=1||g>=pe-1)&&(g=Io(g,pe)),(b<=1||b>=H-1)&&(b=Io(b,H))),P?(gc=g,bc=b,[rs,ls]=J.move(o,g,b)):(Ge=g,tt=b)}let ca={width:0,height:0,left:0,top:0};function ua(){
Pr(ca,!1)}let xc,Sc,Tc,Oc;function Mc(u,p,g,b,_,v,O){no=!0,_t=wt=Mt._x=Mt._y=!1,ia(u,p,g,b,_,v,O,!0,!1),u!=null&&(Rt(mi,_i,Pc,!1),Us(Od,o,rs,ls,pe,H,null));let{left:P,top:A,width:F,height:I}=Qe;xc=P,Sc=
A,Tc=F,Oc=I}function Pc(u,p,g,b,_,v,O){no=Mt._x=Mt._y=!1,ia(u,p,g,b,_,v,O,!1,!0);let{left:P,top:A,width:F,height:I}=Qe,z=F>0||I>0,re=xc!=P||Sc!=A||Tc!=F||Oc!=I;if(z&&re&&Pr(Qe),Mt.setScale&&z&&re){let Ae=P,
Ce=F,we=A,ee=I;if(R.ori==1&&(Ae=A,Ce=I,we=P,ee=F),_t&&oo(q,Pn(Ae,q),Pn(Ae+Ce,q)),wt)for(let G in S){let Ke=S[G];G!=q&&Ke.from==null&&Ke.min!=He&&oo(G,Pn(we+ee,G),Pn(we,G))}ua()}else J.lock&&(J._lock=!J.
_lock,xo(p,!0,u!=null));u!=null&&(Jo(mi,_i),Us(mi,o,Ge,tt,pe,H,null))}function V$(u,p,g,b,_,v,O){if(J._lock)return;yo(u);let P=no;if(no){let A=!0,F=!0,I=10,z,re;R.ori==0?(z=_t,re=wt):(z=wt,re=_t),z&&re&&
(A=Ge<=I||Ge>=pe-I,F=tt<=I||tt>=H-I),z&&A&&(Ge=Ge<rs?0:pe),re&&F&&(tt=tt<ls?0:H),xo(null,!0,!0),no=!1}Ge=-10,tt=-10,Fe.fill(null),xo(null,!0,!0),P&&(no=P)}function Cc(u,p,g,b,_,v,O){J._lock||(yo(u),Vl(),
ua(),u!=null&&Us(Cd,o,Ge,tt,pe,H,null))}function Ec(){C.forEach(p_),Ul(o.width,o.height,!0)}Ho(vl,xs,Ec);let cs={};cs.mousedown=Mc,cs.mousemove=kc,cs.mouseup=Pc,cs.dblclick=Cc,cs.setSeries=(u,p,g,b)=>{
let _=ft.match[2];g=_(o,p,g),g!=-1&&Mn(g,b,!0,!1)},At&&(Rt(Od,y,Mc),Rt(pi,y,kc),Rt(Md,y,u=>{yo(u),zs(!1)}),Rt(Pd,y,V$),Rt(Cd,y,Cc),Oi.add(o),o.syncRect=zs);let Cr=o.hooks=e.hooks||{};function yt(u,p,g){
oa?Bs.push([u,p,g]):u in Cr&&Cr[u].forEach(b=>{b.call(null,o,p,g)})}(e.plugins||[]).forEach(u=>{for(let p in u.hooks)Cr[p]=(Cr[p]||[]).concat(u.hooks[p])});let Nc=(u,p,g)=>g,ft=dt({key:null,setSeries:!1,
filters:{pub:Bd,sub:Bd},scales:[q,x[1]?x[1].scale:null],match:[Hd,Hd,Nc],values:[null,null]},J.sync);ft.match.length==2&&ft.match.push(Nc),J.sync=ft;let Ac=ft.key,fa=Dp(Ac);function Us(u,p,g,b,_,v,O){
ft.filters.pub(u,p,g,b,_,v,O)&&fa.pub(u,p,g,b,_,v,O)}fa.sub(o);function J$(u,p,g,b,_,v,O){ft.filters.sub(u,p,g,b,_,v,O)&&cs[u](null,p,g,b,_,v,O)}o.pub=J$;function G$(){fa.unsub(o),Oi.delete(o),ho.clear(),
vi(vl,xs,Ec),f.remove(),Le?.remove(),yt("destroy")}o.destroy=G$;function da(){yt("init",e,t),cc(t||e.data,!1),K[q]?sa(q,K[q]):Vl(),kr=Qe.show&&(Qe.width>0||Qe.height>0),wo=rn=!0,Ul(e.width,e.height)}return x.
forEach(ac),C.forEach(T$),n?n instanceof HTMLElement?(n.appendChild(f),da()):n(o,da):da(),o}Tt.assign=dt;Tt.fmtNum=Ri;Tt.rangeNum=kl;Tt.rangeLog=Tl;Tt.rangeAsinh=Ni;Tt.orient=zo;Tt.pxRatio=Re;Tt.join=
s0;Tt.fmtDate=qi,Tt.tzDate=$0;Tt.sync=Dp;{Tt.addGap=Y0,Tt.clipGaps=Pl;let e=Tt.paths={points:zp};e.linear=Vp,e.stepped=e_,e.bars=t_,e.spline=o_}var Kp=150,Ns=[.001,.01,.1,1,10,60,600,3600,21600,86400,604800],As=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function In(e){let{title:t,times:n,lines:o,format:s,log:r}=e,
a=ue(null),i=ue(void 0),c=ue(e),[f,d]=j(null);c.current=e,xe(()=>{let h=a.current,$=new Tt({...m_(()=>c.current,d),width:h.clientWidth,height:Kp},[[]],h);i.current=$;let y=new ResizeObserver(()=>$.setSize(
{width:h.clientWidth,height:Kp})),w=()=>$.redraw(!1,!0);return y.observe(h),addEventListener("theme",w),document.fonts.ready.then(w),()=>{y.disconnect(),removeEventListener("theme",w),$.destroy()}},[]),
xe(()=>{let h=o.map(({values:$})=>r?$.map(y=>y===null?y:Math.max(y,Ns[0])):$);i.current?.setData([n,...h])},[n]);let m=({values:h})=>(f===null?h.findLast($=>$!==null):h[f])??null;return l`<section class="card plot">
		<header>
			<h2>${t}</h2>
			<div class="aside">${f!==null&&n[f]?Se(n[f]):jr()}</div>
		</header>
		<div class="legend">
			${o.map(h=>l`
				<span class="key ${h.colour}">${h.label} <b>${s(m(h))}</b></span>
			`)}
		</div>
		<div class="canvas" ref=${a} role="img" aria-label="${t}, over time"></div>
	</section>`}function m_(e,t){let{lines:n,log:o,tick:s}=e(),r={stroke:()=>As("muted"),font:"11px Inter, sans-serif",ticks:{show:!1}};return{legend:{show:!1},padding:[12,16,0,0],cursor:{y:!1,drag:{x:!1},
sync:{key:"time"},points:{size:6}},scales:{y:o?{distr:3,range:(i,c,f)=>{let d=Math.min(Ns.findLastIndex(h=>h<=(c??.01)),Ns.length-2),m=Ns.find((h,$)=>$>d&&h>=(f??1))??f;return[Ns[Math.max(d,0)],m]}}:{
range:(i,c,f)=>[0,Math.max((f??0)*1.1,4)]}},axes:[{...r,size:26,space:70,grid:{show:!1},values:(i,c,f,d,m)=>c.map(h=>m>=86400||Ys(h)==="00:00"?pu(h):Ys(h))},{...r,size:60,space:28,grid:{stroke:()=>As(
"line"),width:1},values:(i,c)=>c.map(f=>f===null?"":s(f)),...o&&{splits:(i,c,f,d)=>Ns.filter(m=>m>=f&&m<=d),filter:(i,c)=>c}}],series:[{},...n.map(i=>({width:1.5,stroke:()=>As(i.colour),dash:i.dashed?
[4,4]:void 0,fill:i.filled?()=>`${As(i.colour)}1f`:void 0,points:{show:!1,size:3,fill:()=>As(i.colour),filter:$_}}))],hooks:{setCursor:[i=>t(i.cursor.idx??null)],draw:[i=>h_(i,e().marks)]}}}function $_(e,t){
let n=Array.from(e.data[t]??[]);return n.flatMap((o,s)=>o!==null&&(n[s-1]??n[s+1]??null)===null?[s]:[])}function h_(e,t){let{ctx:n,bbox:o}=e,s=Tt.pxRatio;n.save(),n.strokeStyle=n.fillStyle=As("muted"),
n.lineWidth=s,n.font=`${10*s}px Inter, sans-serif`,n.textAlign="center",n.textBaseline="bottom",n.setLineDash([2*s,3*s]);let r=-1/0;for(let{at:a,kind:i}of t){let c=Math.min(Math.round(e.valToPos(a,"x",
!0)),o.left+o.width);if(!(c>=o.left))continue;n.beginPath(),n.moveTo(c,o.top),n.lineTo(c,o.top+o.height),n.stroke();let f=Math.max(c,o.left+14*s);f-r>40*s&&n.fillText(i,r=f,o.top)}n.restore()}var Yp=[["hour","Hour"],["day","Day"],["week","Week"]];function Yn(e){return Yp.some(([t])=>t===e.range)?e.range:"hour"}function Zn({range:e}){return l`<${Rn} label="Time range" options=${Yp} param="range" value=${e} />`}
function Rs(e,t){return B(le("history",{range:e,...t}),e==="hour"?Te*2:Ve)}function Al(e,t){if(!e)return null;let n=e[t].slice(-1-Math.ceil(60/e.step),-1).filter(o=>o!==null);return n.length?n.reduce(
(o,s)=>o+s)*60/(n.length*e.step):null}var g_=30;function ji(e,t){return Math.max(Math.min(e.findIndex(n=>n!==null)-1,t-g_),0)}function zi({from:e,step:t},n){let o=lt()-(e+(n.length-1)*t),s=n.length-+(o<
30),r=ji(n,s),a=c=>(c??[]).slice(r,s),i=c=>a(c.map((f,d)=>f===null?f:f*60/(d===c.length-1?Math.min(o,t):t)));return{times:a(n).map((c,f)=>e+(r+f)*t),cut:a,perMinute:i}}function Zp(e){let{times:t,cut:n,
perMinute:o}=zi(e,e.pushed);return{times:t,pushed:o(e.pushed),done:o(e.done),failed:o(e.failed),postponed:o(e.postponed),waiting:n(e.waiting),wait_p50:n(e.wait_p50),wait_p95:n(e.wait_p95),run_p50:n(e.
run_p50),run_p95:n(e.run_p95)}}function Ls({history:e,backlog:t=!0}){let{data:n}=e,o=Ue(()=>n&&Zp(n),[n]);if(!n||!o)return l`<div class="plots absent"><${ne} of=${e} /></div>`;if(!n.tracked)return l`<${L}>
			<${se} title="No history">
				Nothing has happened here lately, or it is not among the 200 busiest, which have a history of their own.
			<//>
		<//>`;let s={times:o.times,marks:n.marks,format:nt,tick:zn},r=[{label:"Pushed",colour:"faint",values:o.pushed},{label:"Completed",colour:"accent",values:o.done,filled:!0},{label:"Failed",colour:"bad",
values:o.failed},...o.postponed.some(Boolean)?[{label:"Postponed",colour:"warn",values:o.postponed}]:[]],a=[{label:"Ready",colour:"accent",values:o.waiting,filled:!0}];return l`<div class="plots">
		<${In} key=${r.length} ...${s} title="Jobs a minute" lines=${r} />
		${t&&l`<${In} ...${s} title="Ready jobs" lines=${a} />`}
	</div>`}function qs({history:{data:e}}){let t=Ue(()=>e&&Zp(e),[e]);if(!e?.tracked||!t)return null;let n={times:t.times,marks:e.marks,format:ae,tick:ae,log:!0},o=(s,r)=>[{label:"p95",colour:"faint",values:r},
{label:"Median",colour:"accent",values:s}];return l`<div class="plots">
		<${In} ...${n} title="Wait time" lines=${o(t.wait_p50,t.wait_p95)} />
		<${In} ...${n} title="Run time" lines=${o(t.run_p50,t.run_p95)} />
	</div>`}var Ui=["concurrency","rate","group_concurrency","group_rate"],Xp=e=>e.endsWith("rate");function em(e,t){let n=e[t];return n?typeof n=="string"?n:`${M(n)} at a time${t==="group_concurrency"&&n===1?", \
in order":""}`:"no limit"}function tm({queue:e}){let{limits:t,configured_limits:n,override_until:o}=e,s=Ui.filter(i=>t[i]||n[i]);if(s.length===0&&!o)return null;let r=s.map(i=>[ar(i),l`<div class="limit">
		<b>${em(t,i)}</b>
		${t[i]!==n[i]&&l`<span class="muted">in place of ${em(n,i)}</span>`}
		${e.waits_for===i&&l`<${fe} tone="accent">Reached<//>`}
	</div>`]);return l`<${L} title="Limits" aside="for the whole cluster">
		<${Zt} rows=${r} />
		${o&&l`<footer>
			<span>The override ends <${ie} at=${o} /></span>
			<${Je} verb="End override" act=${async()=>(await $e("DELETE",oe("queues",e.queue,"limits")),{text:`The configured limits of ${e.queue} apply again.`})} style="small" />
		</footer>`}
	<//>`}function nm({queue:{queue:e,limits:t,configured_limits:n}}){let o=async r=>{let a=Ui.filter(c=>r[c]!=="").map(c=>[c,Xp(c)?r[c].replace(/^0$/,""):Number(r[c])]),i=Number(r.for);return await $e("\
POST",oe("queues",e,"limits"),{for:i,...Object.fromEntries(a)}),`The limits of ${e} are changed for ${Oe(i)}.`},s=Ui.map(r=>l`<${yn} label=${ar(r)}>
		<input name=${r} autocomplete="off" placeholder=${n[r]||"no limit"}
			...${Xp(r)?{}:{type:"number",min:0}}
			defaultValue=${t[r]===n[r]?"":String(t[r]||0)} />
	<//>`);return l`<${Fn} label="Limit…" of=${e} title="Override the limits of ${e}" verb="Override"
			act=${o}>
		<p>
			An empty field stays as configured, and 0 lifts a limit.
			Write a rate as <code>10/s</code>, <code>5/10s</code> or <code>100/m burst 20</code>.
		</p>
		<div class="fields">${s}</div>
		<${Do} />
	<//>`}function om({queue:e}){return l`<${Fn} label="Pause for…" of=${e} title="Pause ${e} for a time" verb="Pause" act=${async n=>(await $e("POST",oe("queues",e,"pause"),{for:Number(n.for)}),`Pause\
d ${e} for ${Oe(Number(n.for))}.`)}>
		<p>What runs now will finish. The queue resumes by itself.</p>
		<${Do} />
	<//>`}function sm({queue:{paused:e,paused_until:t,held_until:n}}){if(e&&!t)return null;let o=t&&n&&Date.parse(n)>Date.parse(t)?n:t??n;return o&&l`<span class="muted">resumes <${ie} at=${o} /></span>`}var Vi=({queue:e,paused_names:t})=>t.map(n=>({...n,queue:e}));function wr({overview:{queues:e},name:t}){let n=e.paused_names.filter(o=>!t||o.name===t);return l`<${Rl} pauses=${n} more=${e.paused_names_total-
e.paused_names.length} />`}function Rl({pauses:e,more:t=0}){if(e.length+t===0)return null;let n=[{title:"Job class",cell:({name:s,queue:r,until:a})=>l`<div class="with-badge">
					<a class="row" href=${N("name",{name:s})} title=${s}><${ot} name=${s} /></a>
				</div>
				<p class="remark muted">
					in <a href=${N("queue",{name:r})}>${r}</a>,${" "}
					${a?l`resumes <${ie} at=${a} />`:"until it is resumed"}
				</p>`},{title:"Waiting",style:"number w6",cell:({name:s,queue:r,jobs:a})=>l`<${_n} n=${a} label="paused in ${r}"
				href=${N("jobs",{queue:r,name:s,state:"delayed"})} />`},We()&&{title:"Actions",style:"buttons w7",cell:s=>l`<${b_} ...${s} />`}],o=t>0&&l`<a href=${N("queues")}>${M(t)} more, with their queues</a>`;
return l`<${L} title="Paused classes" aside=${o}>
		<${_e} label="Paused classes" columns=${n} rows=${e}
			id=${s=>JSON.stringify([s.queue,s.name])} />
	<//>`}function b_({name:e,queue:t}){return l`<${Je} verb="Resume" of="${e} in ${t}" act=${async()=>(await $e("POST",oe("queues",t,"resume"),{name:e}),{text:`Resumed ${e} in ${t}.`})} style="small" />`}
function Ji({name:e,style:t}){return l`<${Fn} label="Pause…" of=${e} style=${t} verb="Pause" act=${async({queue:o,for:s})=>{let r=Number(s);return await $e("POST",oe("queues",o,"pause"),{name:e,for:r}),
`Paused ${e} in ${o}${r?` for ${Oe(r)}`:""}.`}}
			title=${l`Pause <bdi>${e}</bdi>`}>
		<p>What runs now will finish. Its other jobs in this queue wait, and spend no attempt. Other classes go on.</p>
		<${__} name=${e} />
		<${Do} endless />
	<//>`}function __({name:e}){let t=ue(""),n=B(t.current?"":le("jobs",{name:e,order:"newest",limit:1}),Ve);t.current||=n.data?.jobs[0]?.queue??"";let o=B("queues?order=load&limit=100",Ve);return l`<${yn} label="Queue">
			<input name="queue" list="fullest" required autocomplete="off" defaultValue=${t.current} />
		<//>
		<datalist id="fullest">${o.data?.queues.map(s=>l`<option value=${s.queue}></option>`)}</datalist>`}var w_=10;function Ll({pending:e,delayed:t,reserved:n,failed:o,completed:s}){return{ready:e,delayed:t,reserved:n,failed:o,completed:s}}function rm({params:e,overview:t}){let n=[["load","Fullest"],["wa\
it","Oldest wait"],["name","A to Z"]],o=n.some(([f])=>f===e.order)?e.order:"load",s=Ct(e),r=B(le("queues",{match:e.match,order:o,limit:it,offset:s||""}),ge),a=B("history/queues?range=hour",Ve),{data:i}=r,
c=e.match?l`<${se} title="No queue has such a name">Try a shorter part of it.<//>`:l`<${Gi} />`;return l`<${be} title="Queues">
			<${St} label="Find a queue" value=${e.match} />
			<${Rn} label="Order" param="order" value=${o} options=${n} />
		<//>
		<${Rl} pauses=${i?.queues.flatMap(Vi)??[]} />
		<${L}>
			${!i&&l`<${ne} of=${r} />`}
			${i?.total===0&&c}
			${!!i?.total&&l`
				<${Qi} queues=${i.queues} unserved=${t.unserved} hour=${a.data}
					byWait=${o==="wait"} />
				<${Et} from=${s} total=${i.total} />
			`}
		<//>`}function Gi(){return l`<${se} title="No queues yet">
		Add a <code>[[worker]]</code> with its queues to pogod.toml, or a <code>[queue.NAME]</code> for remote workers.
		Then push a job.
	<//>`}function ql({queue:e,unserved:t}){if(e.paused)return l`<${fe} tone="warn">Paused<//>`;if(t.includes(e.queue))return l`<${fe} tone="bad">No worker<//>`;if(e.held_until)return l`<${fe} tone="warn">Held<//>`;
let{waits_for:n,paused_names:{length:o}}=e;return!n&&o>0?l`<${fe} tone="warn">${W(o,"class","classes")} paused<//>`:n&&l`<span class="badge accent" title="Its jobs wait for ${ws(n)}">
		${rl(n)}
	</span>`}var lm=e=>e.paused||!!e.held_until;function Qi({queues:e,unserved:t,hour:n,brief:o,byWait:s}){let r=new Map(n?.rows.map(m=>[m.queue,m])),a=ui(),i=m=>{let h=a(m);return!h||!m.waiting_since||lt()-
E(m.waiting_since)<w_?null:l`<p class="remark muted">Backlog ${fi(h)}</p>`},c=(m,h,$)=>({title:m,style:`number w6 ${$}`,cell:y=>l`<${_n} n=${Ll(y)[h]} href=${N("jobs",{queue:y.queue,state:h})}
			label="${m.toLowerCase()} in ${y.queue}" tone=${h==="failed"?"bad":void 0} />`}),f=m=>{let h=r.get(m.queue);return h&&n?.seconds?nt(h.done*60/n.seconds):de},d=[{title:"Queue",cell:m=>l`<div class="with-badge">
				<a class="row" href=${N("queue",{name:m.queue})}>${m.queue}</a>
				<${ql} queue=${m} unserved=${t} />
			</div>${i(m)}`},c("Ready","ready",""),!o&&c("Delayed","delayed","medium"),!o&&c(xt.reserved,"reserved","medium"),c("Failed","failed",s?"small":""),{title:"Oldest wait",style:`number w7 ${s?"":"smal\
l"}`,cell:m=>m.waiting_since?at(m.waiting_since):l`<span class="faint">${de}</span>`},!o&&{title:"Completed/min",style:"number w8 large",cell:f},!o&&{title:"Run p95",style:"number w7 large",cell:m=>ae(
r.get(m.queue)?.run_p95??null)},!o&&We()&&{title:"Actions",style:"buttons w7 medium",cell:m=>l`<${Xs} kind="queues" name=${m.queue} paused=${lm(m)} style="small" />`}];return l`<${_e} label="Queues" columns=${d} rows=${e}
		id=${m=>m.queue} />`}function am({params:e,overview:t}){let{name:n=""}=e,o=B(oe("queues",n),ge),s=Yn(e),r=Rs(s,{queue:n}),a=fo({queue:n}),{data:i}=o,c=i&&l`
		<${ql} queue=${i} unserved=${t.unserved} /><${sm} queue=${i} />
	`,f=l`<${be} title=${n} above=${["Queues",N("queues")]} badge=${c}>
		${i&&l`
			<${Xs} kind="queues" name=${n} paused=${lm(i)} />
			<${om} queue=${n} /><${nm} queue=${i} />
			<${Zn} range=${s} />
		`}
	<//>`;if(!i)return l`${f}<${ne} of=${o} />`;let d=$=>({value:M(Ll(i)[$]),href:N("jobs",{queue:n,state:$})}),m=i.waits_for?/pause|hold/.test(i.waits_for)?"a resume":"a limit":"a process",h=i.paused_names.
reduce(($,y)=>$+y.jobs,0);return l`${f}
		<div class="figures">
			<${Ee} label="Ready" ...${d("ready")} note="wait for ${m}" />
			<${Ee} label="Oldest wait" value=${i.waiting_since?at(i.waiting_since):de}
				note="of those" />
			<${Ee} label="Delayed" ...${d("delayed")}
				note=${h?`${M(h)} of them paused`:"are not due yet"} />
			<${Ee} label=${xt.reserved} ...${d("reserved")} note="on workers" />
			<${Ee} label="Failed" ...${d("failed")} note="wait for you"
				tone=${i.failed?"bad":void 0} />
			<${Ee} label="Completed" ...${d("completed")} note="are kept" />
		</div>
		${o.problem?.status!==404&&l`<${y_} queue=${i} />`}
		${i.replaced>0&&l`<p class="reach muted">
			${W(i.replaced,"push has","pushes have")} replaced the payload of a waiting job.
		</p>`}
		<${Rl} pauses=${Vi(i)} />
		<div class="restraints"><${tm} queue=${i} /><${kd} queue=${i} /></div>
		<${Ls} history=${r} />
		<${qs} history=${r} />
		<${po} polled=${a} filter=${{queue:n}} />`}function y_({queue:e}){let t=ui(e.queue)(e);return l`<${V} tone=${t?.outlook==="grows"?"warn":"calm"}>
		The backlog ${t?fi(t):e.pending?"has no forecast yet":"is clear"}.
	<//>`}var Fl=e=>({of:e,jobs:[],scanned:0,total:0,cursor:"",requests:0,searching:!0});function im(e,t){let n=le("jobs",e),[o,s]=j(Fl(n)),r=ue(o),a=ue(new AbortController),i=d=>s(r.current=d);async function c(d,m){
a.current.abort();let{signal:h}=a.current=new AbortController;for(let $=d;$.searching;){try{let y=Math.min(m-$.jobs.length,4*it),w=await Nn(le("jobs",{...e,limit:y,cursor:$.cursor??""}),h),k=new Set($.
jobs.map(x=>x.id)),T=[...$.jobs,...w.jobs.filter(x=>!k.has(x.id))];$={of:n,jobs:T,scanned:$.scanned+w.scanned,total:w.total,reach:w.reach,leftOutNotices:$.leftOutNotices||!!w.dead_letters_left_out,cursor:w.
next_cursor,requests:$.requests+1,searching:w.next_cursor!==null&&T.length<m}}catch(y){$={...r.current,searching:!1,problem:rt(y)}}if(h.aborted)return;i($)}}xe(()=>{i(Fl(n));let d=Na(async(m,h)=>{let{
jobs:$,requests:y,searching:w,cursor:k,problem:T}=r.current,x=y<=1&&!w&&(k===null||$.length>=it||!!T),C=Math.max($.length,Zs().rows??0,it),S=ds(t.current)||!!t.current?.querySelector(":checked");(h||x&&
!S)&&await c(Fl(n),C)},ge*1.5);return()=>{d(),a.current.abort()}},[n]);let f=o.of===n?o:Fl(n);return Aa(f.searching&&f.requests===0),{...f,more(){i({...f,searching:!0,problem:void 0}),zr({rows:f.jobs.
length+it}),c(r.current,f.jobs.length+it)},stop(){a.current.abort(),i({...r.current,searching:!1})}}}function cm({reach:e}){if(!e)return null;let t=e.queues.flatMap(({queue:r,since:a})=>a?[`${at(a)} i\
n ${r}`]:[]),n=e.queues.filter(({since:r})=>!r).map(({queue:r})=>r),o=e.total-e.queues.length,s=[e.total===0&&"Completed jobs are found only while they are kept.",n.length>0&&`Completed jobs are not k\
ept in ${n.join(", ")}.`,t.length>0&&`Completed jobs reach back ${t.join(", ")}. Older ones may be gone.`,o>0&&`${W(o,"more queue has","more queues have")} dropped some.`];return l`<p class="reach muted">${s.
filter(Boolean).join(" ")}</p>`}var Dl=["failed","ready","delayed"],Ki=({id:e,state:t,attempts:n})=>`${e} ${t} ${n}`;function fm({of:e,jobs:t,searching:n}){let[o,s]=j(new Set),r=t.filter(c=>Dl.includes(c.state)),a=r.filter(c=>o.has(
Ki(c))),i=c=>s(new Set(c.map(Ki)));return xe(()=>i([]),[e]),xe(()=>{!n&&a.length<o.size&&i(a)}),{offered:r,chosen:a,has:c=>o.has(Ki(c)),choose:i}}function dm({offered:e,chosen:t,has:n,choose:o}){let s=t.
length>0&&t.length===e.length;return{title:l`<label>
			<span class="unseen">Select all jobs on this page</span>
			<input type="checkbox" checked=${s} indeterminate=${t.length>0&&!s}
				disabled=${e.length===0} onChange=${()=>o(s?[]:e)} />
		</label>`,style:"tick",cell:r=>Dl.includes(r.state)&&l`<label>
			<input type="checkbox" aria-label="Select job ${r.id}" checked=${n(r)}
				onChange=${()=>o(n(r)?t.filter(a=>a!==r):[...t,r])} />
		</label>`}}var v_={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",skipped:"Another job has its unique key, or it has changed meanwhile."},k_={path:"jobs/delete",verb:"Delete",doing:"\
Deleting",done:"Deleted",skipped:"It has changed meanwhile.",warning:"This cannot be undone. The unfinished children of a ready or delayed job are cancelled."};function pm({selection:{chosen:e,choose:t}}){
if(e.length===0)return null;let n=e.filter(s=>s.state==="failed"),o=(s,r)=>Vn(a=>l`
		<${O_} deed=${s} jobs=${r} onEnd=${t} close=${a} />
	`);return l`<div class="selection" role="group" aria-label="Selected jobs">
		<b role="status">${M(e.length)} selected</b>
		<button class="link" onClick=${()=>t([])}>Clear</button>
		<div class="actions">
			${n.length>0&&l`<button class="primary" onClick=${()=>o(v_,n)}>
				Retry ${n.length<e.length?`${M(n.length)} failed`:W(n.length,"job")}
			</button>`}
			<button onClick=${()=>o(k_,e)}>Delete…</button>
		</div>
	</div>`}var x_=[0,401,403,502,503,504];async function S_(e,{queue:t,id:n,state:o}){try{let s=await $e("POST",e.path,{queue:t,id:n,state:o});return s.count>0?{why:""}:{why:s.skipped?e.skipped:`It is n\
o longer among the ${o} jobs.`}}catch(s){let{message:r,status:a}=rt(s);return{why:Me(r),givesUp:x_.includes(a)}}}var T_=e=>e.toSorted((t,n)=>t.id.localeCompare(n.id,"en",{numeric:!0}));function O_({deed:e,
jobs:t,onEnd:n,close:o}){let[s,r]=j(e.warning?"asking":"acting"),[{done:a,misses:i},c]=j({done:0,misses:[]}),f=ue({halted:!1,closed:!1}).current,d=ue(null);async function m(){let w={done:a,misses:i},k=T_(
t);for(let x of k){if(f.halted||f.closed)break;let{why:C,givesUp:S}=await S_(e,x);if(w=C?{...w,misses:[...w.misses,{job:x,why:C}]}:{...w,done:w.done+1},c(w),S)break}n(f.closed?[]:k.slice(w.done+w.misses.
length)),ao();let T=w.done===t.length;if(!T&&!f.closed)return r("ended");f.closed||o(),co({text:`${e.done} ${um(w.done,t.length)}.`,bad:!T})}xe(()=>()=>{f.closed=!0},[]),xe(()=>{s==="acting"&&(d.current?.
focus(),m())},[s]);let h=W(t.length,"job"),$=t.length-a-i.length,y={asking:`${e.verb} ${h}?`,acting:`${e.doing} ${h}\u2026`,ended:`${e.done} ${um(a,t.length)}`}[s];return l`<h2 id="question" aria-live="polite">${y}</h2>
		${s==="asking"&&l`<p>${e.warning}</p>`}
		${s==="acting"&&l`<progress aria-label=${e.done} value=${1-$/t.length}></progress>`}
		${i.length>0&&l`<${M_} misses=${i} />`}
		${s==="ended"&&$>0&&l`<p>It ended before the other ${W($,"job")}.</p>`}
		<div class="actions">
			<button ref=${d} onClick=${s==="acting"?()=>f.halted=!0:o}>
				${{asking:"Cancel",acting:"Stop here",ended:"Close"}[s]}
			</button>
			${s==="asking"&&l`
				<button class="danger" onClick=${()=>r("acting")}>${e.verb} ${h}</button>
			`}
		</div>`}var um=(e,t)=>e===t?W(t,"job"):`${M(e)} of ${W(t,"job")}`;function M_({misses:e}){return l`<ul class="misses" aria-label="Jobs that were left">
		${e.map(({job:t,why:n})=>l`<li>
			<a href=${Be(t)}>${t.name&&l`<${ot} name=${t.name} /> `}${t.id}</a>
			<p class="muted">${n}</p>
		</li>`)}
	</ul>`}var P_={q:"Anywhere",id:"Id",name_contains:"Class",name:"Whole class",tag:"Tag",group:"Group",text:"Payload",error:"Error"};function $m({params:e,overview:t}){let{queue:n,state:o,reason:s,group:r}=e,a=Object.
keys(e).filter(S=>S!=="queue"&&S!=="state"),i=wd(e),{data:c}=B(n?oe("queues",n):"",ge),f=n?c?.queue===n&&Ll(c):t.jobs,d=o==="failed"&&!s&&ai(e),m=ai(e)?{...i,state:""}:{queue:n,reason:s},h=fo(d||s?m:void 0),
$=ue(null),y=im({...i,order:o?"":"newest"},$),w=An(h.data?.reasons.find(({key:S})=>S===s)?.label??""),k=ml(e,w).filter(({key:S})=>S!=="state"),T=n&&c&&l`<${ql} queue=${c} unserved=${t.unserved} />`,x=a.
length===0&&f,C=y.jobs.some(S=>S.waits_for==="group_hold");return l`<${be} title="Jobs" above=${n&&[n,N("queue",{name:n})]} badge=${T}>
			${n&&r&&l`<${ci} queue=${n} group=${r} held=${C} />`}
			<${yd} filter=${i} reason=${w} />
		<//>
		<${C_} queue=${n} />
		<${gd} filter=${e} reloadedAt=${t.reloaded_at}
			hasRemote=${t.remote_workers.total>0} />
		${k.length>0&&l`<div class="chips">
			${k.map(({key:S,label:U,value:q})=>l`<a class="chip" href=${ye({[S]:""})} title=${q}>
				<span class="unseen">Remove the filter </span>
				<span class="muted">${U}</span>
				<bdi>${q}</bdi>
				<${zt} name="close" />
			</a>`)}
		</div>`}
		<nav class="tabs" aria-label="States">
			<a href=${ye({state:"",reason:""})} aria-current=${!o}>
				All <span>${x&&M(Object.values(x).reduce((S,U)=>S+U))}</span>
			</a>
			${Object.entries(xt).map(([S,U])=>l`
				<a aria-current=${S===o} href=${ye({state:S,reason:S==="failed"?s:""})}>
					${U} <span>${x&&M(x[S])}</span>
				</a>
			`)}
		</nav>
		${d&&(h.data?.reasons.length??0)>1&&l`
			<${po} polled=${h} filter=${e} most=${4} />
		`}
		<div ref=${$}><${N_} results=${y} state=${o} narrowed=${a.length>0} /></div>
		${y.leftOutNotices&&y.jobs.length>0&&l`<p class="reach muted"><${hm} /></p>`}
		<${cm} reach=${y.reach} />`}function hm(){return l`The totals include the notices with which pogod reports failed jobs, but this list does not.${" "}
		<a href=${ye({dead_letter:"1"})}>Show the failure notices</a>`}function C_({queue:e=""}){let[t,n]=j(e),[o,s]=j(!1);It(()=>n(e),[e]);let r=B(o?le("queues",{match:t.trim(),order:"load",limit:20}):"",Ve);
function a(i){i.preventDefault();let{field:c,words:f}=i.target;io(ye({queue:t.trim(),...f.value.trim()&&{[c.value]:f.value.trim()}})),f.value=""}return l`<form class="search" role="search" onSubmit=${a}>
		<input type="search" name="words" aria-label="Search jobs"
			placeholder="Id, class, tag, error, or order: 1234" />
		<select name="field" aria-label="Where to search">
			${Object.entries(P_).map(([i,c])=>l`<option value=${i}>${c}</option>`)}
		</select>
		<input list="queues" aria-label="Queue" placeholder="All queues" autocomplete="off" value=${t}
			onInput=${i=>n(i.currentTarget.value)}
			onFocus=${()=>s(!0)} onBlur=${()=>s(!1)} />
		<datalist id="queues">${r.data?.queues.map(i=>l`<option value=${i.queue}></option>`)}</datalist>
		<button>Search</button>
	</form>`}var E_=new Map([["ready","Pushed"],["delayed","Due"],["reserved","Started"],["failed","Failed"],["completed","Ended"]]);function N_({results:e,state:t="",narrowed:n}){let{jobs:o,searching:s,
cursor:r,scanned:a,total:i,requests:c,problem:f}=e,d=nl(o.some(k=>k.state==="reserved"&&k.progress)),m=fm(e),h=[We()&&(!t||Dl.includes(t))&&dm(m),{title:"Job",cell:k=>l`<${L_} job=${k} withState=${!t} latest=${d(
k)} />`},{title:"Queue",style:"w9 medium",cell:k=>l`<a class="quiet" href=${ye({queue:k.queue})}>${k.queue}</a>`},{title:"Attempts",style:"number w6 large muted",cell:k=>l`<span title=${Zr(k)}>${cf(k)}</span>`},
{title:"Run time",style:"number w7 medium",cell:k=>l`<${mm} job=${k} />`},{title:E_.get(t)??"When",style:"number w7 muted",cell:k=>l`
				${t&&rr(k)?"no time-out":l`<${ie} at=${A_(k,t)} />`}
				<${mm} job=${k} below />
			`},We()&&t!=="completed"&&{title:"Actions",style:"buttons w9 small",cell:k=>l`<${fl} job=${k} inRow />`}],$=c>0&&r!==null,y=n||e.leftOutNotices&&o.length<it,w=n?`${W(o.length,"job")} found in ${M(a)}\
 of ${M(Math.max(i,a))}`:`${M(o.length)} of ${M(i)}`;return l`<${L}>
		${f&&(rt(f).status===404?l`<${se} title="No queue has this name">
				Look in <a href=${ye({queue:""})}>all queues</a>, or see <a href=${N("queues")}>their names</a>.
			<//>`:l`<${V} tone="bad">${Me(f.message)}<//>`)}
		${y&&$&&l`<div class="searching" role="status">
			<span>${s?"Searching\u2026 ":""}${w}</span>
			<progress aria-label="Searched" value=${Math.min(a/(i||1),1)}></progress>
			<button class="small" onClick=${s?e.stop:e.more}>
				${s?"Stop":"Search on"}
			</button>
		</div>`}
		${o.length>0&&l`
			<${_e} label="Jobs" columns=${h} rows=${o} id=${k=>k.id} />
			<${pm} selection=${m} />
			<footer>
				<span>${$?w:W(o.length,"job")}</span>
				${$&&l`
					<button aria-disabled=${s} onClick=${()=>s||e.more()}>Show more</button>
				`}
			</footer>
		`}
		${c===0&&!f&&l`<div class="loading"></div>`}
		${o.length===0&&r===null&&(e.leftOutNotices?l`<${se} title="Only failure notices"><${hm} /><//>`:l`<${F_} state=${t} narrowed=${n} />`)}
	<//>`}function A_(e,t){return t&&cl(e)?null:e.ended_at??e.reserved_at??(t?e.due_at:e.ready_at)??e.pushed_at}function mm({job:e,below:t}){let n=Ue(lt,[e]),o=e.state==="reserved"&&e.reserved_at,s=o?[E(
o),n]:e.last_attempt&&R_(e.last_attempt);if(!s)return!t&&l`<span class="faint">${de}</span>`;let r=ae(s[1]-s[0]);if(!o&&e.step_count>0){let i="Its page has the time of each step";return t?l`<p class="ran" title=${i}>last run<br />${r}</p>`:
l`<span title=${i}>${r}</span><p class="muted">last run</p>`}let a=o?"So far":"Of its last attempt";return t?l`<p class="ran" title=${a}>${o?"for":"ran"} ${r}</p>`:l`<span title=${a}>${r}</span>`}var R_=e=>[
E(e.started_at),E(e.ended_at)];function L_({job:e,withState:t,latest:n}){let o=Ue(()=>Jf(e.payload,e.tags),[e.payload,e.id]),s=e.waits_for&&e.waits_for!=="pause"&&l`<${kf} job=${e} />`,r=Ue(()=>({progress:e.
progress}),[e]);r.progress=n??r.progress;let a=e.state==="delayed";return l`<div class="with-badge wraps">
			<a class="row" href=${Be(e)}>${e.name?l`<${ot} name=${e.name} />`:e.id}</a>
			${(t||a||e.stopping||e.stopped)&&l`<${ul} job=${e} />`}
			${e.original_id!==e.id&&l`<${fe}>Retried<//>`}
		</div>
		${e.dead_letter&&l`<p class="muted">pogod's notice of a failed job</p>`}
		${o&&l`<p class="arguments">${o}</p>`}
		${e.progress&&e.state!=="completed"&&l`
			<${Ln} of=${r.progress} running=${e.state==="reserved"} />
		`}
		${e.awaits&&l`<p class="muted"><${fr} awaits=${e.awaits} /></p>`}
		${a&&t&&e.due_at&&!rr(e)&&l`<p class="muted">
			${e.awaits&&e.awaits.kind!=="sleep"?"Times out":"Due"} <${ie} at=${e.due_at} />
		</p>`}
		${e.children&&l`<${Ya} of=${e.children} />`}
		${e.parent&&l`<p class="muted"><${il} parent=${e.parent} /></p>`}
		${(e.group||s)&&l`<p class="grouped muted">
			${e.group&&l`<a class="tag" href=${ye({queue:e.queue,group:e.group})} title=${e.group}>
				<span class="muted">Group </span><bdi>${e.group}</bdi>
			</a>`}
			<span>${s}</span>
		</p>`}
		${e.reason&&e.state!=="completed"&&l`
			<p class="reason ${e.state==="failed"?"bad":"muted"}">${us(e.reason)}</p>
		`}`}var q_=new Map([["ready",["No job is ready","Each job has found a free process."]],["delayed",["No job is delayed","Jobs show here while they wait for their time, a signal, other jobs or a resum\
e."]],["reserved",["No job is running","A job shows here while a worker runs it."]],["failed",["No failed jobs","A job that has used up its attempts is kept here, until you retry or delete it."]],["co\
mpleted",["No completed jobs","A queue's max_completed and retain_completed say how many it keeps."]]]);function F_({state:e,narrowed:t}){if(t)return l`<${se} title="No job matches">
			${e?l`Remove a filter, or <a href=${ye({state:"",reason:""})}>look in all states</a>.`:"Remove a filter."}
		<//>`;let[n,o]=q_.get(e)??["No jobs yet","Push one with pogo_queue_push(), or with pogod queue push."];return l`<${se} title=${n}>${o}<//>`}function _m({params:{prefix:e,from:t}}){return l`<${be} title="Locks"><${St} label="Name begins with" param="prefix" value=${e} /><//>
		<${D_} />
		<${I_} prefix=${e} from=${t} />`}var gm=.9;function D_(){let{data:e}=B("kv",ge);if(!e)return l`<div class="figures absent"></div>`;let{locks:t,values:n,capacity:o,waiters:s,totals:r}=e,a=Object.entries(
{locks:t,values:n}).map(([c,f])=>({name:c,share:Math.max(f.keys/o.keys,f.bytes/o.bytes),note:`${Yt(f.bytes)} of ${Yt(o.bytes)}`})),i=`of at most ${zn(o.keys)}`;return l`${a.map(({name:c,share:f})=>f>=
gm&&l`<${V} tone="warn">
			<b>The space for ${c} is ${Eo(f)} full.</b> When it is full, new ones are refused.
		<//>`)}
		<div class="figures">
			<${Ee} label="Locks held" value=${M(t.keys)} note=${i} />
			<${Ee} label="Waiting for a lock" value=${M(s)} note="calls on this node" />
			<${Ee} label="Locks taken" value=${M(r.acquired)}
				note="so far; ${zn(r.forced)} freed by force" />
			<${Ee} label="Values" value=${M(n.keys)} note=${i} />
			${a.map(({name:c,share:f,note:d})=>l`<${Ee} label="Space used by ${c}"
				value=${Eo(f)} note=${d} tone=${f>=gm?"warn":void 0} />`)}
		</div>`}function I_({prefix:e,from:t}){let n=B(le("locks",{prefix:e,cursor:t,limit:it}),ge),o=ms();if(!n.data)return l`<${L}><${ne} of=${n} /><//>`;let{locks:s,cursor:r,now:a}=n.data,i=[{title:"Lock",
style:"lock",cell:({name:c})=>l`<${H_} name=${c} />`},{title:"Holder",style:"holder",cell:({name:c,origin:f,node:d,owner:m,holder:h})=>l`<${j_} origin=${f} />
				<p class="muted" title="Owner ${m}">on <bdi>${o(d)}</bdi>, owner <bdi>${m}</bdi></p>
				<${z_} state=${h} name=${c} />`},Yi("Held for","w7",({since:c})=>l`
			<time datetime=${c} title="Since ${Se(E(c))}">${at(c)}</time>
		`),Yi("Expires","w9",c=>l`<${U_} lock=${c} at=${a} />`),Yi("Fencing no.","w8 muted",({fence:c})=>l`<span title=${c}>${c}</span>`),We()&&{title:"Actions",style:"buttons w6",cell:c=>l`<${V_} lock=${c} />`}];
return l`<div class="locks"><${L}>
		${s.length===0?l`<${W_} prefix=${e} paged=${!!(t||r)} />`:l`<${_e} label="Locks" columns=${i} rows=${s}
				id=${c=>c.name} />`}
		${(t||r)&&l`<footer>
			<span>In the order of their names</span>
			<div class="actions">
				${t&&l`<a class="button" href=${ye({from:""})}>First</a>`}
				${r&&l`<a class="button" href=${ye({from:r})}>Next</a>`}
			</div>
		</footer>`}
	<//></div>`}function Yi(e,t,n){return{title:e,style:`number ${t}`,cell:o=>l`<p class="repeated">${e}</p>${n(o)}`}}function W_({prefix:e,paged:t}){return t?l`<${se} title="No lock on this page">They were released, or have expired.<//>`:
e?l`<${se} title="No lock name begins with that">
			Upper and lower case differ, and Laravel's names begin with the prefix of its cache.
			See <a href=${ye({prefix:""})}>all locks</a>.
		<//>`:l`<${se} title="No lock is held">
		Take one with <code>pogo_lock_acquire()</code>, or with <code>Cache::lock()</code> on one of pogod's cache
		stores. It shows here until it is released or expires.
	<//>`}var wm="laravel_unique_job:",B_=[[wm,"Unique job"],["laravel-queue-overlap:","Job without overlapping"],["framework/schedule-","Scheduled task"]];function H_({name:e}){let[t,n]=B_.find(([s])=>e.
includes(s))??[];if(!t)return l`<bdi>${Il(e)}</bdi>`;let o=e.slice(0,e.indexOf(t)+t.length);return l`<bdi><span class="muted">${Il(o)}</span>${Il(e.slice(o.length))}</bdi>
		<a class="tag" href=${ye({prefix:o,from:""})}>${n}</a>`}function Il(e){return e.match(/[^:/\\]*[:/\\]*/g)?.map(t=>l`${t}<wbr />`)}function j_({origin:e}){if(!e)return l`<span class="muted">Not recorded</span>`;
let{kind:t,name:n,id:o}=e,s=t==="job"?Be(e):t==="schedule"&&N("schedule",{name:n}),r=l`<${ot} name=${n||o} />`;return l`<div title=${n}>
		<span class="muted">${t==="api"?"API":t[0].toUpperCase()+t.slice(1)} </span>
		${s?l`<a href=${s}>${r}</a>`:r}
	</div>`}var bm={running:{text:"Still runs",tone:"good",hint:"What took this lock has not ended."},ended:{text:"Has ended",tone:"warn",hint:"It did not release the lock. That may be intended, as for a\
 unique job that waits."},unknown:{text:"Not known if it runs",tone:"calm",hint:"Its node does not answer, or cannot see it: a page of php-fpm, a remote worker, or an HTTP client."}};function z_({state:e="\
unknown",name:t}){let{text:n,tone:o,hint:s}=bm[e]??bm.unknown,r=e==="ended"&&t.includes(wm);return l`<p class="holder-state" title=${s}><${fe} tone=${r?"calm":o}>${n}<//></p>`}function U_({lock:{expires_in:e,
tied:t},at:n}){let o=E(n)+(e??0),s=o-lt()<1?"now":`in ${Oe(o-lt())}`;return l`${e!==null&&l`<span title=${Se(o)}>${s}</span>`}
		${e===null&&(t?"with its job":"never")}
		${e!==null&&t&&l`<p class="muted">or with its job</p>`}`}function V_({lock:{name:e,owner:t,fence:n,holder:o}}){let s=async()=>{let a=await $e("POST","locks/force-release",{name:e,fence:n});return a.
ok?{text:"Released the lock."}:a.fence?{text:"The lock has changed hands, and was not released. Look at its new holder.",bad:!0}:{text:"The lock was free already."}},r=l`<b><bdi>${Il(e)}</bdi></b> is held by <bdi>${t}</bdi>.
		${" "}${o==="ended"?"What took it has ended.":"The holder is not stopped, and is not told."}
		${" "}Others can take the lock at once, so the work that it guards may run twice at the same time.`;return l`<${Je} verb="Release" of=${e} style="small" act=${s} ask=${["Release this lock?",r]} />`}var J_=["pushed","done","failed","wait_p50","wait_p95","run_p50","run_p95"],ym=({name:e,queue:t})=>e?{name:e}:{queue:t,unnamed:1},vm=e=>B(le("history/names",{range:e}),Te*2),km=(e,t)=>t?nt(e.done*60/t):
de,xm=({done:e,failed:t})=>t?`${nt(Math.round(t*1e3/(e+t))/10)}%`:de;function Sm(e,t){let n=e?.slower?.find(({name:o,queue:s})=>o===t.name&&s===t.queue);return n?`Slower since the reload: from ${ae(n.
before)} to ${ae(n.after)}`:""}function Tm({params:e,overview:t}){let n=Yn(e),o=vm(n),s=J_.find(w=>w===e.order)??"done",r=Ct(e),{rows:a=[],other:i=null,seconds:c=0}=o.data??{},f=new Map(a.map(w=>[w,Sm(
o.data,w)])),d=a.filter(w=>ps(w.name||w.queue,e.match)).sort((w,k)=>(k[s]??-1)-(w[s]??-1)),m=!e.order&&!!o.data?.slower;m&&d.sort((w,k)=>+!f.get(w)-+!f.get(k)),i&&!e.match&&d.push(i);let h=(w,k,T)=>({
title:w,order:k,style:`number w7 ${T}`,cell:x=>ae(x[k])}),$=[{title:"Job class",cell:w=>w===i?l`<span class="muted">All others</span>`:l`<a class="row"
						href=${N("name",{name:w.name,queue:w.name?"":w.queue,range:e.range})}>
					${w.name?l`<${ot} name=${w.name} />`:l`<span class="muted">Unnamed in </span>${w.queue}`}
				</a>
				${f.get(w)&&l`<p class="remark warn">${f.get(w)}</p>`}`},{title:"Completed",order:"done",style:"number w7",cell:w=>M(w.done)},{title:"A minute",style:"number w6 huge",cell:w=>km(w,c)},{title:"Fail\
ed",order:"failed",style:"number w6",cell:w=>w===i?M(w.failed):l`<${_n} n=${w.failed} tone="bad" label="failed"
					href=${N("jobs",{state:"failed",...ym(w)})} />`},{title:"Failure rate",style:"number w7 large muted",cell:xm},h("Median wait","wait_p50","large"),h("Wait p95","wait_p95","medium"),h("Median run",
"run_p50","medium"),h("Run p95","run_p95","small"),We()&&{title:"Actions",style:"buttons w7 large",cell:w=>w.name&&l`<${Ji} name=${w.name} style="small" />`}],y=e.match?"No job has had such a class":`\
No jobs in the last ${n}`;return l`<${be} title="Job classes">
			<${St} label="Find a class" value=${e.match} />
			<${Zn} range=${n} />
		<//>
		<${wr} overview=${t} />
		<${L}>
			${!o.data&&l`<${ne} of=${o} />`}
			${o.data&&d.length===0&&l`<${se} title=${y}>
				Push jobs with the option <code>name</code>, and each kind gets a row here.
				Laravel's jobs are named after their class.
			<//>`}
			${d.length>0&&l`
				<${_e} label="Job classes" columns=${$} order=${m?void 0:s}
					rows=${d.slice(r,r+it)}
					id=${w=>`${w.queue} ${w.name}`} />
				<${Et} from=${r} total=${d.length} />
			`}
		<//>`}function Om({params:e,overview:t}){let{name:n="",queue:o=""}=e,s=ym(e),r=Yn(e),a=Rs(r,s),i=fo(s),{data:c}=vm(r),f=c?.rows.find(h=>h.name===n&&(n||h.queue===o)),d=f&&Sm(c,f),m=["Job classes",N(
"names",{range:e.range})];return l`<${be} title=${n||`Unnamed in ${o}`} above=${m}>
			<a class="button" href=${N("jobs",s)}>Show its jobs</a>
			${n&&l`<${Ji} name=${n} />`}
			<${Zn} range=${r} />
		<//>
		${d&&l`<${V} tone="warn">${d}, in the median.<//>`}
		<div class="figures">
			<${Ee} label="Completed" value=${f?M(f.done):de}
				note="${f&&c?km(f,c.seconds):0} a minute"
				href=${N("jobs",{state:"completed",...s})} />
			<${Ee} label="Failed" value=${f?M(f.failed):de}
				note=${f?.failed?`${xm(f)} of those that ended`:`in the last ${r}`}
				tone=${f?.failed?"bad":void 0} href=${N("jobs",{state:"failed",...s})} />
			<${Ee} label="Median wait" value=${ae(f?.wait_p50??null)} note="half start sooner" />
			<${Ee} label="Wait p95" value=${ae(f?.wait_p95??null)} note="1 in 20 waits longer" />
			<${Ee} label="Median run" value=${ae(f?.run_p50??null)} note="half are quicker" />
			<${Ee} label="Run p95" value=${ae(f?.run_p95??null)} note="1 in 20 runs longer" />
		</div>
		${n&&l`<${wr} overview=${t} name=${n} />`}
		<${Ls} history=${a} backlog=${!1} />
		<${qs} history=${a} />
		<${po} polled=${i} filter=${s} />`}var G_=4,Mm={problem:"bad",warning:"warn",hint:"calm"};function Pm({overview:e}){let[t,n]=j(!1),o=e.problems,s=o.filter(({level:d})=>d!=="hint"),r=Math.min(Math.max(s.length,2),G_),a=s[0]?Mm[s[0].level]:
"good",i=s.length?`${W(s.length,"thing needs","things need")} attention`:"All is well",c=W(e.nodes.total,"node"),f=W(e.queues.total,"queue");return l`<section class="card health" aria-label="Health">
		<header>
			<h2 class=${a}><${zt} name=${a} />${i}</h2>
			<div class="aside">${c} · ${f} · ${Y_(e)} · ${K_(e.backup)}</div>
		</header>
		${o.length>0&&l`<ul>${(t?o:o.slice(0,r)).map(Q_)}</ul>`}
		${o.length>r&&l`<footer>
			<button class="link" onClick=${()=>n(!t)}>
				${t?"Show fewer":Z_(s.length-r,o.length-Math.max(s.length,r))}
			</button>
		</footer>`}
	</section>`}function Q_({level:e,since:t,text:n,detail:o,advice:s,view:r}){let a=[o,s,e==="hint"?"":`it began ${Un(t)}`].filter(Boolean).map(Me);return l`<li class=${Mm[e]}>
		<p>${r?l`<a href=${`#/${r}`}>${Me(n)}</a>`:l`<b>${Me(n)}</b>`}${" "}
			<span class="muted">${a.join(" ")}</span></p>
	</li>`}function K_(e){return(e?`last backup ${Oe(e.age_seconds)} ago`:"no backup yet").replaceAll(" ","\xA0")}function Y_(e){let t=W(e.processes.total,"worker process","worker processes");if(e.remote_workers.
total===0)return t;let n=W(e.remote_workers.total,"remote worker");return e.processes.total>0?`${t} \xB7 ${n}`:n}function Z_(e,t){return`Show ${[e>0&&`${e} more`,t>0&&W(t,"hint")].filter(Boolean).join(
", and ")}`}var X_={piled_up:"Rows pile up",unswept:"Nobody sweeps it"};function Cm({list:e}){if(!e.total)return null;let{outboxes:t,total:n}=e;return l`<${L} title=${n===1?"Outbox":"Outboxes"} aside="Jobs that wait in a database">
		<ul class="outboxes">${t.map(o=>l`<${ew} key=${o.name} outbox=${o} />`)}</ul>
		${n>t.length&&l`<footer>
			<span>${M(t.length)} of ${M(n)}. <code>pogod outbox ls</code> lists all.</span>
		</footer>`}
	<//>`}function ew({outbox:e}){let{name:t,waiting:n,refused:o,refusal:s,oldest_age:r,swept_ago:a,stale:i,receipts:c,trouble:f}=e,d=[[i?"Were waiting":"Waiting",a===null?de:M(n)],["Refused",a===null?de:
M(o)],["Oldest row",r===null?de:Oe(r)],["Receipts",M(c)]];return l`<li>
		<div>
			<div class="name">
				<bdi>${t}</bdi>
				${f&&l`<${fe} tone="warn">${X_[f]??f}<//>`}
			</div>
			<p class="muted"><${tw} outbox=${e} /></p>
		</div>
		<dl>${d.map(([m,h])=>l`<div><dt>${m}</dt><dd>${h}</dd></div>`)}</dl>
		${s&&l`<p class="refusal"><span class="muted">Refused:</span> <bdi>${s}</bdi></p>`}
	</li>`}function tw({outbox:{swept_ago:e,stale:t,sweeper:n}}){return e===null?l`<b>Never swept</b>`:t?l`<b>Not swept for ${Oe(e)}</b>, last by <bdi>${n}</bdi>`:l`Swept ${Oe(e)} ago by <bdi>${n}</bdi>`}var nw=[["reload","Since reload"],["1h","Hour"],["24h","Day"],["168h","Week"]],ow=["failed","requests","p50","p95"],Em=5;function Nm({params:e}){let{since:t="1h",route:n=""}=e,o=B(le("pages",{since:t,
route:n}),["reload","1h"].includes(t)?ge:Ve),{data:s}=o,r=n?["Pages",N("pages",{since:e.since})]:void 0,a=l`<${be} title=${n||"Pages"} above=${r}>
		${!n&&l`<${St} label="Find a route" value=${e.match} />`}
		<${Rn} label="Time range" options=${nw} param="since" value=${t} />
	<//>`;return s?l`${a}
		${s.missing.map(({node:i,reason:c})=>l`<${V} tone="warn">
			<b>The pages of node ${i} are missing.</b> ${Me(c)}
		<//>`)}
		<${Fm} sums=${s.total} label="Requests" note="since ${Se(E(s.since))}" />
		<${sw} pages=${s} params=${e} />
		${s.errors.length>0&&l`<${rw} errors=${s.errors.filter(i=>Lm(i,e))} />`}
		<${aw} range=${lw(s.since)} route=${n} />
		${s.nodes.length+s.missing.length>1&&l`<${iw} nodes=${s.nodes} />`}`:l`${a}<${ne} of=${o} />`}function Am({pages:e}){if(e.requests===0&&e.failed_since_reload===0)return null;let t=e.missing.length>0?
`${W(e.missing.length,"node is","nodes are")} missing`:`in the last ${e.seconds/60} minutes`;return l`<${Fm} sums=${e} label="Pages" note=${t} href=${N("pages")} />`}var Rm=({method:e,route:t})=>`${e}\
 ${t}`,Lm=(e,t)=>ps(Rm(e),t.match),qm=({failed:e,requests:t})=>e?Eo(e/t):de;function Fm({sums:e,label:t,note:n,href:o}){return l`<div class="figures four">
		<${Ee} label=${t} value=${M(e.requests)} note=${n} href=${o} />
		<${Ee} label="Failed pages" value=${M(e.failed)} tone=${e.failed?"bad":void 0}
			note=${e.failed?`${qm(e)} of them`:"no 5xx"} href=${o} />
		<${Ee} label="Median page time" value=${ae(e.p50)} note="half are quicker" href=${o} />
		<${Ee} label="Page time p95" value=${ae(e.p95)} note="1 in 20 takes longer" href=${o} />
	</div>`}var Dm=[{title:"Requests",order:"requests",style:"number w6 small",cell:e=>M(e.requests)},{title:"Failed",order:"failed",style:"number w6",cell:({failed:e})=>e?l`<b class="bad">${M(e)}</b>`:l`<span class="faint">0</span>`},
{title:"Failure rate",style:"number w7 medium muted",cell:qm},{title:"Median",order:"p50",style:"number w6 medium",cell:e=>ae(e.p50)},{title:"p95",order:"p95",style:"number w6",cell:e=>ae(e.p95)}];function Im({
route:e}){return l`<a class="row route" href=${ye({route:e.route,match:"",from:""})}>
		<span class="muted">${e.method}</span> <bdi>${e.route}</bdi>
	</a>`}function sw({pages:{routes:e,other:t},params:n}){let o=ow.find(i=>i===n.order)??"failed",s=Ct(n),r=e.filter(i=>Lm(i,n)).sort((i,c)=>(c[o]??-1)-(i[o]??-1));t&&!n.match&&r.push({...t,method:"",route:"",
guessed:!1});let a=[{title:"Route",cell:i=>i.route?l`<${Im} route=${i} />`:l`<span class="muted">All others</span>`},...Dm];return l`<${L}>
		${r.length===0&&l`<${se} title=${n.match?"No such route":"No pages in this time"}>
			Each request that PHP answers is counted here. Static files and WebSockets are not.
		<//>`}
		${r.length>0&&l`
			<${_e} label="Routes" columns=${a} order=${o} rows=${r.slice(s,s+it)}
				id=${i=>`${i.guessed} ${Rm(i)}`} />
			<${Et} from=${s} total=${r.length} />
		`}
		${r.some(i=>i.guessed)&&l`<footer>
			<p>Some routes are guessed from paths. A page names its own with <code>pogo_page_route()</code>.</p>
		</footer>`}
	<//>`}function rw({errors:e}){let[t,n]=j(!1),o=ue(null),s=ue(e);if(ds(o.current)||(s.current=e),e.length===0)return null;let r=e.length>Em&&l`<button class="link" onClick=${()=>n(!t)}>
		${t?"Show fewer":`Show all ${M(e.length)}`}
	</button>`;return l`<${L} title="Latest errors" aside=${r}>
		<ul class="page-errors" ref=${o}>
			${(t?s.current:s.current.slice(0,Em)).map(a=>l`<li>
				<div>
					<${fe} tone="bad">${a.status}${a.status<500&&", cut off"}<//>
					<${Im} route=${a} />
					<span class="muted"><${ie} at=${a.at} /> on <bdi>${a.node}</bdi></span>
				</div>
				<p class=${a.message?"":"muted"}>${a.message||"The page gave no reason."}</p>
			</li>`)}
		</ul>
	<//>`}function lw(e){let t=(lt()-E(e))/3600;return t>24.5?"week":t>1.05?"day":"hour"}function aw({range:e,route:t}){let n=B(le("history/pages",{range:e,route:t}),e==="hour"?Te*2:Ve),{data:o}=n,s=Ue(()=>o&&
zi(o,o.requests),[o]);if(!o||!s)return l`<div class="plots absent"><${ne} of=${n} /></div>`;let r={times:s.times,marks:o.marks},a=[{label:"Requests",colour:"accent",values:s.perMinute(o.requests),filled:!0},
{label:"Failed",colour:"bad",values:s.perMinute(o.failed)}],i=[{label:"p95",colour:"faint",values:s.cut(o.p95)},{label:"Median",colour:"accent",values:s.cut(o.p50)}];return l`<div class="plots">
		<${In} ...${r} title="Pages a minute" lines=${a} format=${nt} tick=${zn} />
		<${In} ...${r} title="Page time" lines=${i} format=${ae} tick=${ae} log />
	</div>`}function iw({nodes:e}){let t=[{title:"Node",cell:n=>l`<bdi>${n.node}</bdi>`},{title:"Since",style:"number w8 large muted",cell:n=>l`<${ie} at=${n.since} />`},...Dm.map(n=>({...n,order:void 0}))];
return l`<${L} title="By node">
		<${_e} label="Pages by node" columns=${t} rows=${e}
			id=${n=>n.node} />
	<//>`}function Wm({params:e,overview:t}){let n=Yn(e),o=Rs(n),s=B(n==="hour"?"":"history?range=hour",ge*5),r=o.data?.step===10?o.data:s.data,a=B("queues?order=wait&limit=6",ge*2),i=fo({}),{jobs:c,oldest:f}=t;
return l`<${be} title="Overview"><${Zn} range=${n} /><//>
		<${Pm} overview=${t} />
		<div class="figures">
			<${Ee} label="Pushed" value=${nt(Al(r,"pushed"))}
				note="jobs a minute" href=${N("names")} />
			<${Ee} label="Completed" value=${nt(Al(r,"done"))}
				note="jobs a minute" href=${N("jobs",{state:"completed"})} />
			<${Ee} label="Ready" value=${M(c.ready)}
				note="and ${M(c.delayed)} delayed" href=${N("jobs",{state:"ready"})} />
			<${Ee} label="Oldest wait" value=${f?at(f.since):de}
				note=${f?`in ${f.queue}`:c.ready?"all are paused or parked":"no job waits"}
				href=${f?N("queue",{name:f.queue}):N("queues")} />
			<${Ee} label=${xt.reserved} value=${M(c.reserved)}
				note="on ${cw(t)}" href=${N("workers")} />
			<${Ee} label="Failed" value=${M(c.failed)} tone=${c.failed?"bad":void 0}
				note="${nt(Al(r,"failed"))} more a minute" href=${N("jobs",{state:"failed"})} />
		</div>
		<${wr} overview=${t} />
		<${Am} pages=${t.pages} />
		<${Cm} list=${t.outboxes} />
		<div class="halves">
			<${L} title="Queues, by oldest wait"
					aside=${l`<a href=${N("queues",{order:"wait"})}>All queues</a>`}>
				${!a.data&&l`<${ne} of=${a} />`}
				${a.data?.total===0&&l`<${Gi} />`}
				${!!a.data?.total&&l`
					<${Qi} queues=${a.data.queues} unserved=${t.unserved} brief byWait />
				`}
			<//>
			<${po} polled=${i} />
		</div>
		<${Ls} history=${o} />
		<${qs} history=${o} />`}function cw(e){let t=W(e.processes.total,"process","processes"),n=e.remote_workers.total;return n===0?t:e.processes.total>0?`${t}, ${M(n)} remote`:W(n,"remote worker")}var Bm={running:["Running","accent"],ok:["Succeeded","good"],failed:["Failed","bad"],cut_off:["Cut off","bad"],unknown:["Result unknown","calm"]},uw=({id:e})=>N("scheduled-task",{id:e});function Hm({task:e}){
return e.paused?l`<${fe} tone="warn">Paused<//>`:e.hanging_since?l`<${fe} tone="bad">Hanging<//>`:e.failing_since?l`<${fe} tone="bad">Failing<//>`:e.stayed_out_at&&l`<${fe} tone="bad">Overdue<//>`}function fw({
task:{last_run:e,skipped_at:t}}){if(t&&(!e||e.ended_at&&E(t)>E(e.started_at)))return l`Skipped<p class="muted"><${ie} at=${t} /></p>`;if(!e)return l`<span class="faint">${de}</span>`;let[n,o]=Bm[e.outcome];
return l`<span class=${o}>${n}</span><p class="muted"><${ie} at=${e.started_at} /></p>`}var dw=[{title:"Task",cell:e=>l`<div class="with-badge">
				<a class="row" href=${uw(e)}><${ot} name=${e.name} /></a>
				<${Hm} task=${e} />
			</div>
			<p class="arguments"><bdi>${e.rule}</bdi></p>
			${e.problem&&l`<p class="arguments"><bdi class="bad">${e.problem}</bdi></p>`}`},{title:"Last run",style:"w8 medium",cell:e=>l`<${fw} task=${e} />`},{title:"Took",style:"number w6 large",cell:({last_run:e})=>e?.
ended_at?ae(e.duration_ms/1e3):de},{title:"Next",style:"number w8",cell:({next_at:e})=>e&&E(e)<=lt()?"due":l`<${ie} at=${e} />`}];function Zi({schedule:e,params:t}){let n=Ct({from:t["tasks-from"]??""}),
o={schedule:e,match:t.task,limit:it,offset:n||""},s=B(le("scheduled-tasks",o),Te),r=s.data;if(!s.problem&&!r?.total&&!t.task)return null;let a=l`<${St} label="Find a task" param="task" page="tasks-from" value=${t.
task} />`;return l`<${L} title="Scheduled tasks" aside=${a}>
		${!r&&l`<${ne} of=${s} />`}
		${r?.total===0&&l`<${se} title="No scheduled task has such a name" />`}
		${!!r?.total&&l`
			<${_e} label="Scheduled tasks" columns=${dw} rows=${r.tasks}
				id=${i=>i.id} />
			<${Et} from=${n} total=${r.total} param="tasks-from" />
		`}
		${r?.full&&l`<footer>
			<span class="warn">pogod lists no more tasks than these. Further ones run, but are not watched.</span>
		</footer>`}
	<//>`}function jm({params:{id:e=""}}){let t=B(oe("scheduled-tasks",e),ge*2);if(!t.data||t.problem?.status===404)return l`<${be} title="Scheduled task" above=${["Schedules",N("schedules")]} />
			<${ne} of=${t} />`;let{task:n,runs:o}=t.data,s=N("schedule",{name:n.schedule}),r=n.schedule.startsWith("remote/"),a=[["What",n.detail&&l`<code><bdi>${n.detail}</bdi></code>`],["Rule",l`<code><bdi>${n.
rule}</bdi></code>`],["Next",n.next_at&&`${Se(E(n.next_at))}, ${Un(n.next_at)}`],["Schedule",r?n.schedule:l`<a href=${s}>${n.schedule}</a>`],["Runs",M(n.runs)],["Failed",n.failed>0&&M(n.failed)],["Han\
ging since",n.hanging_since&&Se(E(n.hanging_since))],["Failing since",n.failing_since&&Se(E(n.failing_since))],["Last skipped",n.skipped_at&&`${Un(n.skipped_at)}: ${n.skip_reason}`]],i=o.find(c=>c.error)??
o.find(c=>c.ended_at);return l`<${be} title=${n.name} above=${["Schedules",N("schedules")]}
			badge=${l`<${Hm} task=${n} />`}>
			<${pw} task=${n} />
		<//>
		${n.stayed_out_at&&l`<${V} tone="bad">
			<b>It is overdue: it was due at ${Se(E(n.stayed_out_at))}, and has not run.</b>${" "}
			${r?"Check that its scheduler runs, and reaches pogod.":l`<a href=${s}>The runs of its schedule</a> may show why.`}
		<//>`}
		<div class="job">
			<${L} title="Runs">
				${o.length===0&&l`<${se} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${o.length>0&&l`<ol class="timeline">
					${o.map(c=>l`<${mw} key=${c.started_at} run=${c} open=${c===i} />`)}
				</ol>`}
			<//>
			<div class="stack">
				<${L} title="Details"><${Zt} rows=${a} /><//>
			</div>
		</div>`}function pw({task:e}){return l`<${Je} verb="Forget" act=${async()=>(await $e("DELETE",oe("scheduled-tasks",e.id)),io(N("schedules")),{text:`Forgot ${e.name}.`})} ask=${["Forget the runs of t\
his task?","That ends its notice. The task goes on running, and is listed again without its earlier runs.","Keep them"]} />`}function mw({run:e,open:t}){let[n,o]=Bm[e.outcome];return l`<li class="event-${o}">
		<header>
			<h3>${n} <span class="muted">${e.ended_at&&`after ${ae(e.duration_ms/1e3)}`}</span></h3>
			<span class="muted">${Se(E(e.started_at))}</span>
		</header>
		<${qn} text=${e.error} open=${t} />
		<${_s} text=${e.output} open=${t} />
	</li>`}function zm({schedule:{name:e,backfill_from:t,missed_reason:n}}){let{data:o}=B(t?oe("schedules",e,"missed"):"",Te),[s,r]=[o?.slots[0],o?.slots.at(-1)];if(!o||!s||!r)return null;let a=W(o.slots.length,
"run"),i=s===r?`of ${Se(E(s))}`:`from ${Se(E(s))} to ${Se(E(r))}`,c=async()=>{let{ids:m}=await $e("POST",le(oe("schedules",e,"backfill-missed"),{from:s,to:r}));return{text:`Pushed ${W(m.length,"job")}\
 of ${e}.`}},f=[`Back-fill ${a} of ${e}?`,`Each run ${i} is pushed now, the oldest first.`,"Cancel"],d=l`<${Je} verb="Back-fill ${a}" act=${c} ask=${f} style="primary" />`;return l`<${L} title="Missed runs" aside=${We()&&
d}>
		<p class="inside">
			${o.more?"The first ":""}${a} ${i} did not take place: ${n}.${" "}
			<span class="muted">Back-fill only if that work is still needed.</span>
		</p>
	<//>`}var Um=new Map([["ok",["Succeeded","good"]],["failed",["Failed","bad"]],["running",["Running","accent"]],["waiting",["Waiting","calm"]],["stopped",["Stopped","warn"]],["deleted",["Deleted","warn"]]]);
function Vm({cron:e,every:t,at:n,timezone:o}){return t?`every ${t.replace(/(?<=[hm])0[ms]/g,"")}`:e?`${e} (${o})`:`once, at ${n} (${o})`}var Jm=e=>!!(e.failing_since||e.refused||e.uncomputable),Xi=e=>Jm(
e)||e.troubled_tasks>0;function Gm({schedule:e}){return e.paused?l`<${fe} tone="warn">Paused<//>`:Jm(e)?l`<${fe} tone="bad">Failing<//>`:Xi(e)&&l`<${fe} tone="bad">${W(e.troubled_tasks,"task")} in trouble<//>`}
function Qm({schedule:{name:e,queue:t,paused:n},style:o}){return l`<${Je} verb="Run now" of=${e} act=${async()=>{let{id:r}=await $e("POST",oe("schedules",e,"run"));return{text:`Pushed the job of ${e}.`,
href:Be({queue:t,id:r})}}} style=${o??"primary"} />
		<${Xs} kind="schedules" name=${e} paused=${n} style=${o} />`}function Km({upcoming:e,name:t}){let n=e?.schedules.find(r=>r.name===t);if(!e||!n)return null;let o=`${n.more?"At least ":""}${W(n.count,
"run")} in the next 24 hours`,s=[...n.quarters].map((r,a)=>r==="1"?`M${a} 0h1v1h-1z`:"").join("");return l`<svg class="day" viewBox="0 0 96 1" preserveAspectRatio="none" role="img" aria-label=${o}>
		<title>${o}</title>
		<path d=${s} />
	</svg>`}function Ym({upcoming:e}){let t=e?[32,64].map(n=>`${Ys(e.from+n*e.step)} ${jr()}`):[];return l`<span class="hours">${["Now",...t,"+24 h"].map(n=>l`<span>${n}</span>`)}</span>`}function Zm({params:e}){
let t=B("schedules",Te),n=B("schedules/upcoming",Ve*4),o=Ct(e),s=(t.data?.schedules??[]).filter(c=>ps(c.name,e.match)).sort((c,f)=>Number(Xi(f)||f.paused)-Number(Xi(c)||c.paused)),a=[{title:"Schedule",
cell:c=>l`<div class="with-badge">
					<a class="row" href=${N("schedule",{name:c.name})}>${c.name}</a>
					<${Gm} schedule=${c} />
				</div>
				<p class="arguments">${Vm(c)}</p>`},{title:"Last run",style:"w8 large",cell:({last_run:c})=>{let[f,d]=Um.get(c?.outcome??"")??[de,"faint"];return l`<span class=${d}>${f}</span>
			${c&&l`<p class="muted"><${ie} at=${c.ended_at} /></p>`}`}},{title:"Next",style:"number w8",cell:c=>l`<${ie} at=${c.next_at} />`},{title:l`<${Ym} upcoming=${n.data} />`,style:"quarter medium",cell:c=>l`<${Km} upcoming=${n.
data} name=${c.name} />`},We()&&{title:"Actions",style:"buttons w11 medium",cell:c=>l`<${Qm} schedule=${c} style="small" />`}],i=e.match?l`<${se} title="No schedule has such a name">Try a shorter part of it.<//>`:
l`<${se} title="No schedules yet">
			Add a <code>[[schedule]]</code> to pogod.toml, and run <code>pogod config reload</code>.
		<//>`;return l`<${be} title="Schedules"><${St} label="Find a schedule" value=${e.match} /><//>
		<${L}>
			${!t.data&&l`<${ne} of=${t} />`}
			${t.data&&s.length===0&&i}
			${s.length>0&&l`
				<${_e} label="Schedules" columns=${a} rows=${s.slice(o,o+it)}
					id=${c=>c.name} />
				<${Et} from=${o} total=${s.length} />
			`}
		<//>
		<${Zi} params=${e} />`}function Xm({params:e}){let{name:t=""}=e,n=B("schedules",Te),o=B(oe("schedules",t,"history"),ge*2),s=B(`${oe("schedules",t,"next")}?limit=5`,Te),r=B("schedules/upcoming",Ve*4),
a=ms(),i=n.data?.schedules.find($=>$.name===t),c=i&&l`<${Gm} schedule=${i} />`,f=l`<${be} title=${t} above=${["Schedules",N("schedules")]} badge=${c}>
		${i&&l`<${Qm} schedule=${i} />`}
	<//>`;if(!i)return l`${f}<${ne} of=${n.data?o:n} />`;let d=o.data?.runs,m=[["Rule",l`<code>${Vm(i)}</code>`],["Queue",l`<a href=${N("jobs",{queue:i.queue})}>${i.queue}</a>`],["Runs so far",M(i.fired)],
["Failed",i.failed>0&&M(i.failed)],["Failing since",i.failing_since&&Se(E(i.failing_since))],["Skipped",i.skipped>0&&`${M(i.skipped)}, because a run was not over`],["Missed",i.last_missed_at&&`${M(i.missed)}\
, the last ${Un(i.last_missed_at)}: ${i.missed_reason}`]],h=s.data?.next.map($=>[Se(E($)),l`<${ie} at=${$} />`])??[];return l`${f}
		${(i.refused||i.uncomputable)&&l`<${V} tone="bad">${Me(i.refused||i.uncomputable)}<//>`}
		${i.paused&&l`<${V} tone="warn"><b>This schedule is paused.</b> It starts no run.<//>`}
		<${zm} schedule=${i} />
		${i.tasks>0&&l`<${Zi} schedule=${t} params=${e} />`}
		<div class="job">
			<${L} title="Runs">
				${!d&&l`<${ne} of=${o} />`}
				${d?.length===0&&l`<${se} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${!!d?.length&&l`<ol class="timeline">
					${d.map(($,y)=>l`
						<${$w} key=${$.job} run=${$} queue=${i.queue} nameOf=${a} open=${y===0} />
					`)}
				</ol>`}
			<//>
			<div class="stack">
				<${L} title="Details"><${Zt} rows=${m} /><//>
				<${L} title="The next 24 hours">
					<div class="inside">
						<${Km} upcoming=${r.data} name=${t} />
						<${Ym} upcoming=${r.data} />
					</div>
					<${Zt} rows=${h} />
					${s.data?.next.length===0&&l`<${se} title="No further run">
						${i.paused&&"Resume the schedule, and it runs again."}
					<//>`}
				<//>
			</div>
		</div>`}function $w({run:e,queue:t,open:n,nameOf:o}){let[s,r]=Um.get(e.outcome)??[e.outcome,"calm"],a=e.started_at??e.slot,i=[e.ended_at&&`after ${ae(e.duration_ms/1e3)}`,e.node&&`on ${o(e.node)}`,e.
attempts>1&&`at attempt ${e.attempts}`];return l`<li class="event-${r}">
		<header>
			<h3>
				<a class="row" href=${Be({queue:t,id:e.job})}>${s}</a>${" "}
				<span class="muted">${i.filter(Boolean).join(" ")}</span>
			</h3>
			${a&&l`<span class="muted">${Se(E(a))}</span>`}
		</header>
		${e.outcome!=="ok"&&l`<${qn} text=${e.reason||e.cut_off} open=${n} />`}
		<${_s} text=${e.output} open=${n} />
	</li>`}var ec=`pogod wanted ${location.pathname}`,hw=10*6e4;function gw(e){Ao(t=>t.setItem(ec,`${Date.now()} ${e}`))}function bw(){let[,e,t=""]=/^(\d+) (.*)$/.exec(Ao(n=>n.getItem(ec))??"")??[];return Ao(n=>n.
removeItem(ec)),Date.now()-Number(e)<hw?t:""}function e$({address:{view:e,params:t},onDone:n}){let[o,s]=j({busy:!1,refusal:""});async function r(i){s({busy:!0,refusal:""});try{await iu(i),await n();let c=bw();
e==="sign-in"&&Co(t.view?`#/${t.view}`:c||N(""))}catch(c){s({busy:!1,refusal:Me(rt(c).message)})}}xe(()=>{e!=="sign-in"&&gw(N(e,t))},[e,t]),xe(()=>{e!=="sign-in"||!t.code||(Co(N("sign-in",{view:t.view})),
r({code:t.code}))},[t.code]);function a(i){i.preventDefault();let c=new FormData(i.target).get("token");o.busy||r({token:String(c).trim()})}return l`<main class="alone" aria-busy=${o.busy}>
		<img src=${qa} alt="" width="36" height="36" />
		<${be} title="Sign in to pogod" />
		<div role="alert">${o.refusal&&l`<${V} tone="bad">${o.refusal}<//>`}</div>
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
		${Hr()&&!o.busy&&l`<p><a href=${N("")}>Go on as ${Ye.name}</a></p>`}
	</main>`}var Xn=(...e)=>Object.fromEntries(e.map(t=>[t,null]));function _w({view:e,params:t}){return new Map([["pages",Xn("since","route","match","order","from")],["jobs",_d],["queues",Xn("match","order","from")],
["names",Xn("match","order","from","range")],["name",Xn(t.name?"name":"queue","range")],["batches",Xn("match","from")],["schedules",Xn("match","from","task","tasks-from")],["workers",Xn("match","from",
"supervisors-from","range")],["locks",Xn("prefix","from")],["channels",Xn("app","match")]]).get(e)}function ww(e){let t=_w(e);if(!t)return;let n=new URLSearchParams(/\?(.*)$/.exec(location.hash)?.[1]);
for(let[o,s]of Object.entries(e.params)){if(!Object.hasOwn(t,o))return{name:o,why:`is none of ${Object.keys(t).join(", ")}`};if(n.getAll(o).length>1)return{name:o,why:"is given more than once"};if(s===
"")return{name:o,why:"is empty"};let r=t[o];if(r&&!r.includes(s))return{name:o,why:`must be ${r.join(" or ")}`}}}function t$({address:e,children:t}){let n=ww(e);return n?l`<${be} title="Not understood" />
		<${L}><${se} title="This address has a filter that is not understood">
			<code><bdi>${n.name}</bdi></code> ${n.why}. Mend the address,${" "}
			<a href=${ye({[n.name]:""})}>leave this filter out</a>, or${" "}
			<a href=${N("")}>begin at the overview</a>.
		<//><//>`:t}function n$({heard_at:e,free_jobs_after:t}){if(!t)return"Its jobs wait until they time out, unless you free them.";let n=E(e)+t-lt();return n>0?`Its jobs are freed in ${Oe(Math.ceil(n))} at the earlie\
st.`:`Its jobs are freed after ${Oe(t)} of silence.`}function o$({running:e,processes:t,max_processes:n}){let o=W(e.length,"process","processes");return n>t?`${o}, of ${t} to ${n}`:e.length===t?o:`${o}\
, of ${t}`}function tc({crashes:e,last_exit:t}){return`${W(e,"crash","crashes")}, ${e===1?"by":"the last by"} ${t}.`}var yw=new Map([["memory","memory is short"],["failures","its processes keep crashi\
ng"],["budget","its budget is used up"],["processor","pages need the processors"]]),Wl=e=>`Jobs wait, but no process is added: ${yw.get(e)??e}.`;function s$({stopping:e,job:t},{silent:n}){return n?"Un\
known":e?"Stopping":t?"Running":"Idle"}function Bl({silent:e,commands:t}){return e?"Silent":t.some(({failing:n})=>n)?"Failing":t.some(({held:n})=>n==="memory")?"Short of memory":void 0}var nc=12;function Hl({queues:e}){return l`${e.slice(0,nc).map(t=>l`<a class="tag" href=${N("queue",{name:t})}>${t}</a>`)}
		${e.length>nc&&l`<span class="muted">and ${W(e.length-nc,"more queue")}</span>`}`}var vw=[{title:"Daemon",cell:({name:e})=>l`<bdi title=${e}>${e}</bdi>`},{title:"Last exit",style:"medium muted",cell:e=>e.last_exit?a$(e):de},{title:"State",style:"w7",cell:xw},{title:"Process",style:"\
number w6 small muted",cell:({pid:e})=>e||de},{title:"Up",style:"number w6 small",cell:({started_at:e})=>e?at(e):de},{title:"Restarts",style:"number w6",cell:({restarts:e})=>M(e)}];function r$({daemons:e=[]}){
return e.length>0&&l`<${L}>
		<${_e} label="Daemons" columns=${vw} rows=${e}
			id=${t=>t.name} />
	<//>`}function l$({nodes:e}){return e.flatMap(t=>{let n=e.length>1?` on ${Jn(t)}`:"";return(t.report?.daemons?.filter(s=>s.failing)??[]).map(s=>l`
			<${kw} key="${t.id} ${s.name}" daemon=${s} where=${n} />
		`)})}function kw({daemon:e,where:t}){let{name:n,last_output:o}=e;return l`<${L}>
		<${V} tone="bad"><b>Daemon <bdi>${n}</bdi> keeps failing${t}.</b> Last exit ${a$(e)}<//>
		${o&&l`<${No} label="Last output of ${n}${t}">${o}<//>`}
	<//>`}function xw({state:e,failing:t}){return t?l`<${fe} tone="bad">Failing<//>`:e==="running"?l`<${fe} tone="good">Running<//>`:l`<${fe} tone="warn">${e==="stopping"?"Stopping":"Waiting"}<//>`}function a$({
last_exit:e,last_exit_at:t}){return l`<${ie} at=${t} />: ${e}`}function i$({params:e,progressOf:t}){let n=Ct(e),o=le("remote-workers",{match:e.match,limit:it,offset:n||""}),s=B(o,ge),{data:r}=s;return l`<${L} title="Remote workers" aside=${r&&`${M(r.running)} of ${M(
r.total)} busy`}>
		${!r&&l`<${ne} of=${s} />`}
		${r?.incomplete&&l`<${V} tone="warn">
			Workers without a job may be missing: a node has not reported all of them.
		<//>`}
		${r?.total===0&&l`<${se} title="No remote worker${e.match?" has such a name":""}">
			One is listed while it holds a job, and for 30 seconds after it last asked for one.
		<//>`}
		${!!r?.total&&l`
			<${Sw} workers=${r.workers} progressOf=${t} />
			<${Et} from=${n} total=${r.total} />
		`}
	<//>`}function Sw({workers:e,progressOf:t}){let n=[{title:"Worker and queues",style:"remote-worker",cell:({worker:{name:r,queues:a,release:i}})=>l`<bdi>${r}</bdi>
				<p class="muted" title=${a.join(", ")}>${a.join(", ")}</p>
				${i&&l`<p class="muted" title=${i}>Release <bdi>${i}</bdi></p>`}`},{title:"Job",cell:r=>l`<${Tw} ...${r} progressOf=${t} />`},{title:"Running",style:"number w6 small",cell:({job:r})=>r&&at(r.since)},
{title:"Lease ends",style:"number w8 medium",cell:({job:r})=>r&&l`<${ie} at=${r.lease_ends_at} />`},We()&&{title:"Actions",style:"buttons w7",cell:({worker:r,job:a})=>a&&l`<${sl} job=${a} worker=${r.name} inRow />`}],
o=r=>r.jobs.length?r.jobs.map(a=>({worker:r,job:a})):[{worker:r}],s=({worker:r,job:a})=>`${a?r.jobs.indexOf(a):0} ${r.name}`;return l`<${_e} label="Remote workers" columns=${n} rows=${e.flatMap(o)} id=${s} />`}
function Tw({worker:e,job:t,progressOf:n}){if(!t)return l`None<p class="muted">asked <${ie} at=${e.polled_at} /></p>`;let o=t===e.jobs.at(-1)?e.job_count-e.jobs.length:0;return l`<a href=${Be(t)}>${t.
name?l`<${ot} name=${t.name} />`:t.id}</a>
		<p class="muted">
			of ${t.queue}${t.attempt>1&&`, attempt ${t.attempt}`}
			${o>0&&`, and ${W(o,"more job")}`}
		</p>
		<${Ln} of=${n(t)} running />`}var Fs=e=>e.max_processes>e.processes;function c$(e){return e?[...e.workers.map(t=>({...t,host:`worker/${t.name}`,title:`Worker ${t.name}`})),{...e.web,host:"pages",title:"Pages"},...e.pools.map(t=>({
...t,host:`pool/${t.name}`,title:`Pool ${t.name}`}))].filter(Fs):[]}function u$({scaling:e,range:t}){let n=B(le("history/processes",{range:t}),t==="hour"?Te*2:Ve),{data:o}=n;return o?l`<div class="plots">
		${e.map(s=>l`<${Ow} key=${s.host} of=${s} history=${o} />`)}
	</div>`:l`<div class="plots absent"><${ne} of=${n} /></div>`}function Ow({of:{host:e,title:t,processes:n,max_processes:o},history:s}){let r=Ue(()=>{let i=s.hosts.find(({name:m})=>m===e);if(!i)return;
let c=ji(i.processes,i.processes.length),f=i.processes.map((m,h)=>s.from+h*s.step).slice(c),d=[{label:"Processes",colour:"accent",values:i.processes.slice(c),filled:!0},{label:"Busy",colour:"good",values:i.
busy.slice(c)},{label:"Least",colour:"faint",values:f.map(()=>n),dashed:!0},{label:"Most",colour:"faint",values:f.map(()=>o),dashed:!0}];return{times:f,lines:d}},[s,n,o]),a=i=>Number.isInteger(i)?String(
i):"";return r&&l`<${In} ...${r} title=${t} marks=${s.marks} format=${nt} tick=${a} />`}var jl="supervisors-from",sc=20,Mw=1e3,oc=5,[Pw,Cw]=[3,50];function f$(e){let t=Ct({from:e[jl]}),n=le("supervisors",{match:e.match,limit:sc,offset:t||""}),o=B(n,ge),s=ue(!1);return s.current||=!!o.data?.
total,{polled:o,from:t,seen:s.current}}function d$({polled:e,from:t,seen:n,params:o,progressOf:s}){let{data:r,problem:a}=e;if(!r)return n&&a&&l`<${L} title="Supervisors"><${ne} of=${e} /><//>`;if(r.total===
0)return null;let i=r.total<=Pw&&r.supervisors.flatMap(p$).length<=Cw;return l`<${L} title="Supervisors" aside=${M(r.total)}>
		${r.total>sc&&l`<${Ew} match=${o.match} />`}
		${r.supervisors.map(c=>l`
			<${Nw} key=${c.name} of=${c} open=${i}
				isAlone=${r.total===1} progressOf=${s} />
		`)}
		<${Et} from=${t} total=${r.total} param=${jl} size=${sc} />
	<//>`}var p$=({commands:e})=>e.flatMap(({running:t})=>t);function Ew({match:e}){let{data:t}=B(le("supervisors",{match:e,limit:Mw}),Ve),n=t?.supervisors.filter(Bl)??[];return n.length>0&&l`<${V} tone="warn">
		<b>${W(n.length,"supervisor needs","supervisors need")} attention.</b>
		${n.slice(0,oc).map(o=>l`<p>
			${Bl(o)}:${" "}
			<a href=${N("workers",{match:o.name})}><bdi>${o.name}</bdi></a>
		</p>`)}
		${n.length>oc&&l`<p>And ${M(n.length-oc)} more.</p>`}
	<//>`}function Nw({of:e,open:t,isAlone:n,progressOf:o}){let[s,r]=j(t);xe(()=>{n&&r(!0)},[n]);let{name:a,silent:i,commands:c}=e,f=p$(e),d=Bl(e);return l`<details class="supervisor" open=${s} onToggle=${({
currentTarget:h})=>r(h.open)}>
		<summary>
			<span class="aside">${f.filter(({job:h})=>h).length} of ${f.length} busy</span>
			<b><bdi>${a}</bdi></b>${" "}
			${d&&l`<${fe} tone=${d==="Short of memory"?"warn":"bad"}>${d}<//>`}
		</summary>
		${s&&l`
			${i&&l`<${V} tone="bad">
				<b>No node has heard of it for ${at(e.beat_at)}.</b> ${n$(e)}
			<//>`}
			${c.length===0&&l`<p class="inside muted">
				It is known only from its jobs, which are among those of the remote workers.
			</p>`}
			${c.map(h=>l`
				<${Aw} key=${h.name} command=${h} supervisor=${e} progressOf=${o} />
			`)}
		`}
	</details>`}function Aw(e){let{name:t,queues:n,held:o,failing:s,crashes:r,running:a}=e.command;return l`<div class="command">
		<header>
			<h3><bdi>${t}</bdi></h3>
			<div class="tags"><${Hl} queues=${n} /></div>
			<span class="aside">${o$(e.command)}</span>
		</header>
		${s&&l`<${V} tone="bad">
			<b>It keeps crashing.</b> ${tc(e.command)} The supervisor’s log says why.
		<//>`}
		${o&&l`<${V} tone="warn">${Wl(o)}<//>`}
		${!s&&r>0&&l`<p class="inside muted">${tc(e.command)}</p>`}
		${a.length>0&&l`<${Rw} ...${e} />`}
	</div>`}function Rw({command:e,supervisor:t,progressOf:n}){let o=[{title:"Process",style:"w7 muted",cell:({name:s,pid:r,started_at:a})=>l`<span title=${s}>${r}</span><p>up ${at(a)}</p>`},{title:"Stat\
e",style:"w6",cell:s=>s$(s,t)},{title:"Job",cell:s=>l`<${Lw} process=${s} progressOf=${n} />`},{title:"Running",style:"number w7 small",cell:({job:s})=>s&&at(s.since)}];return l`<${_e} label="Processes of ${e.
name} under ${t.name}" columns=${o}
		rows=${e.running} id=${s=>s.name} />`}function Lw({process:{job:e,job_count:t},progressOf:n}){return e&&l`<a href=${Be(e)}>${e.name?l`<${ot} name=${e.name} />`:e.id}</a>
		<p class="muted">
			of ${e.queue}${e.attempt>1&&`, attempt ${e.attempt}`}
			${t>1&&`, and ${W(t-1,"more job")}`}
		</p>
		<${Ln} of=${n(e)} running />`}function h$({params:e,overview:t}){let n=B("nodes",ge),o=n.data?.nodes,s=c$(o?.find(d=>d.self)?.report),r=nl(t.jobs.reserved>0),a=Yn(e),i=f$(e),c=t.remote_workers.total>0||i.seen||!!e.match,f=c?o?.filter(
d=>!qw(d)):o;return l`<${be} title="Workers">
			${c&&l`
				<${St} label="Find a remote worker" page=${["from",jl]} value=${e.match} />
			`}
			${s.length>0&&l`<${Zn} range=${a} />`}
		<//>
		${o&&l`<${l$} nodes=${o} />`}
		<${d$} ...${i} params=${e} progressOf=${r} />
		${c&&l`<${i$} params=${e} progressOf=${r} />`}
		${!o&&l`<${ne} of=${n} />`}
		${f?.map(d=>l`
			${t.nodes.total>1&&l`<h2 class="part">${Jn(d)}</h2>`}
			${d.self&&s.length>0&&l`<${u$} scaling=${s} range=${a} />`}
			<${Fw} key=${d.id} node=${d} withRemote=${c} progressOf=${r} />
		`)}`}var qw=({report:e})=>!!e&&!e.web.mode&&!e.daemons&&e.workers.length+e.pools.length===0;function Fw({node:e,withRemote:t,progressOf:n}){let{report:o}=e;if(!o)return l`<${V} tone=${e.up?"warn":"b\
ad"}>
			${e.up?Me(e.error):`Node ${Jn(e)} is down.`}
		<//>`;let s=o.workers.filter(c=>c.processes>0),r=s.filter(m$),a=s.filter(c=>!m$(c)),i=o.workers.filter(c=>c.processes===0).flatMap(c=>c.list);return l`
		${r.length===0&&!t&&l`<${L}>
			<${se} title="No workers here">
				${o.web.mode?l`Add a <code>[[worker]]</code> with a script and its queues to pogod.toml,
						and run <code>pogod config reload</code>. Or start a remote worker.`:l`Start a remote worker, with <code>POGOD_URL</code> and <code>POGOD_TOKEN</code>.`}
			<//>
		<//>`}
		<${$$} workers=${r} progressOf=${n} />
		<${Hw} report=${o} />
		<${$$} workers=${a} progressOf=${n} />
		<${r$} daemons=${o.daemons} />
		${i.length>0&&l`<${L} title="Runs of schedules, and other processes">
			<${g$} label="Other processes" list=${i} progressOf=${n} />
		<//>`}
	`}var m$=({kind:e,sweeper:t})=>e!=="schedule"&&!t;function $$({workers:e,progressOf:t}){return l`<div class="workers">
		${e.map(n=>l`<${Iw} key=${n.name} worker=${n} progressOf=${t} />`)}
	</div>`}var Dw=new Map([["waiting","Free"],["starting","Starting"],["draining","Stopping"],["running","Busy"]]);function g$({label:e,list:t,progressOf:n}){return l`<${_e} label=${e} columns=${[{title:"\
Process",style:"w6 muted",cell:({pid:r})=>r||de},{title:"Job",style:"work",cell:({job:r,state:a})=>r?l`<div class="with-badge">
					<a class="row" href=${Be(r)}>
						${r.name?l`<${ot} name=${r.name} />`:`${r.id} of ${r.queue}`}
					</a>
					${r.attempt>1&&l`<${fe} tone="warn">Attempt ${r.attempt}<//>`}
				</div>
				<${Ln} of=${n(r)} running />`:l`<span class="muted">${Dw.get(a)??a}</span>`},{title:"Running",style:"number w6",cell:({job:r})=>r&&at(r.since)},{title:"Stack",style:"buttons to-stack",cell:({job:r})=>r&&
l`<a aria-label="Stack of job ${r.id}"
				href=${N("job",{queue:r.queue,id:r.id,stack:"1"})}>Stack</a>`}]} rows=${t} id=${r=>`${r.pid} ${t.indexOf(r)}`} />`}function Iw({worker:e,progressOf:t}){let n=e.schedule?`Schedule ${e.schedule}`:e.
name,o=l`${n} ${e.stalled&&l`<${fe} tone="bad">Stalled<//>`}`,s=Math.max(e.processes,e.list.length),r=Fs(e)?` \xB7 ${b$(e)} processes`:"";return l`<${L} title=${o} aside="${e.running} of ${s} busy${r}">
		<div class="tags inside"><${Ww} worker=${e} /></div>
		${e.held_by&&l`<p class="inside muted">${Wl(e.held_by)}</p>`}
		<${g$} label="Processes of ${e.name}" list=${e.list} progressOf=${t} />
		${e.last_error&&l`
			<footer class=${e.stalled?"stalled":"last-error"} title=${e.last_error}>
				<p>Last error <${ie} at=${e.last_error_at} />: ${An(e.last_error)}</p>
			</footer>
		`}
	<//>`}function Ww({worker:{schedule:e,sweeper:t,queues:n}}){return t?l`<span class="muted">It sweeps the outbox, and takes no job.</span>`:e?l`<a class="tag" href=${N("schedule",{name:e})}>Its runs</a>`:
l`<${Hl} queues=${n} />`}var b$=e=>Fs(e)?`${e.processes} to ${e.max_processes}`:`${e.processes}`,Bw=e=>Fs(e)?e.current_processes:e.processes;function Hw({report:{web:e,pools:t}}){let n={...e,name:`Pag\
es, in ${e.mode} mode`,running:e.busy,queued:e.waiting,done:e.requests,failed:e.failures??null},o=[...e.mode?[n]:[],...t.map(r=>({...r,name:`Pool ${r.name}`}))],s=[{title:"Pages and pools",cell:r=>r.name},
{title:"Busy",style:"number w6",cell:r=>`${r.running} of ${Bw(r)}`},o.some(Fs)&&{title:"Processes",style:"number w7 small",cell:b$},{title:"Waiting",style:"number w6",cell:r=>M(r.queued)},{title:"Serv\
ed",style:"number w8 small",cell:r=>M(r.done)},{title:"Failed",style:"number w6 small",cell:({failed:r})=>r===null?de:M(r)}];return o.length>0&&l`<${L}>
		<${_e} label="Pages and pools" columns=${s} rows=${o}
			id=${r=>r.name} />
	<//>`}var jw=new Map([["",[Wm,""]],["pages",[Nm,"pages","route"]],["queues",[rm,"queues"]],["queue",[am,"queues","name"]],["jobs",[$m,"jobs"]],["job",[ad,"jobs","queue","id","step"]],["names",[Tm,"names"]],
["name",[Om,"names","name","queue"]],["batches",[qu,"batches"]],["schedules",[Zm,"schedules"]],["schedule",[Xm,"schedules","name"]],["scheduled-task",[jm,"schedules","id"]],["locks",[_m,"locks"]],["wo\
rkers",[h$,"workers"]],["channels",[Iu,"channels"]],["cluster",[Fu,"cluster"]]]);function zw(){let e=uu(),[t,n]=j({}),o=ue(!1);async function s(){if(!o.current){o.current=!0;try{n({data:await Oa()})}catch(r){
let a=rt(r);n(i=>({data:[401,403].includes(a.status)?void 0:i.data,problem:a})),setTimeout(s,Te)}o.current=!1}}return xe(()=>{s(),Po.addEventListener("refused",s),addEventListener("storage",s)},[]),t.
data?!Hr()||e.view==="sign-in"?l`<${e$} address=${e} onDone=${s} />`:l`<${Uw} address=${e} onSignOut=${s} />`:l`<main class="alone" aria-busy=${!t.problem}><${ne} of=${t} /></main>`}function Uw({address:e,
onSignOut:t}){let{view:n,params:o}=e,s=B("overview",ge),{data:r,problem:a}=s;xe(()=>r&&du(r.at),[r]),$u(),Jw();let[i,c,...f]=jw.get(n)??[Gw,"none"],d=JSON.stringify([n,f.map(y=>o[y])]),m=mu(e,d),h=r&&
!a&&!r.nodes.leader&&n!==""&&n!=="cluster",$=r?l`<${Vw} key=${d}>
			<${t$} address=${{view:n,params:o}}><${i} params=${o} overview=${r} /><//>
		<//>`:l`<${ne} of=${s} />`;return l`<button class="skip" onClick=${()=>m.current?.focus()}>Skip to the content</button>
		<${Nu} entry=${c} overview=${r} away=${!!a} onSignOut=${t} />
		<main ref=${m} tabindex="-1">
			<div role="alert">
				${r&&a&&l`<${V} tone="bad">
					<b>${Me(a.message)}</b> What you see may be old. This page keeps trying.
				<//>`}
				${h&&l`<${V} tone="bad">
					<b>The cluster has no leader.</b> Nothing can change, and what you see may be old.
				<//>`}
			</div>
			${$}
		</main>
		<${wu} />`}function Vw({children:e}){let[t]=ou(n=>reportError(n));return t?l`<${V} tone="bad">
		<b>This view cannot be drawn.</b> If pogod was upgraded, reload the page.
		Otherwise this is a bug: ${String(t)}
	<//>`:e}function Jw(){It(()=>{let e=()=>document.querySelector("main input[type=search]");function t(n){if(!(n.key!=="/"||n.ctrlKey||n.metaKey)&&!document.querySelector("input:focus, dialog[open]")){
if(n.preventDefault(),e())return e()?.focus();addEventListener("hashchange",()=>setTimeout(()=>e()?.focus()),{once:!0}),io(N("jobs"))}}return addEventListener("keydown",t),()=>removeEventListener("key\
down",t)},[])}function Gw(){return l`<${be} title="Not found" />
		<${L}><${se} title="No view has this address">Begin at <a href=${N("")}>the overview</a>.<//><//>`}document.body.replaceChildren();Cu();Jc(l`<${zw} />`,document.body);
